using Blockchain.Bookkeeping.Statements;
using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Core.Ledger;

namespace Blockchain.Tests.Bookkeeping;

/// <summary>An unsigned ledger in format 4, whose clock the test sets.</summary>
internal sealed class ClubLedger
{
    public ClubLedger(string start)
    {
        Now = ZoneTests.Ms(start);
        View();
    }

    public LedgerState State { get; } = new();

    public List<Block> Blocks { get; } = [];

    public long Now { get; set; }

    /// <summary>Adds a view with the first three accounts as members.</summary>
    public void View() => Append(new Block.View(
        State.Epoch + 1, NextKey(Limits.Bank), Now, [.. State.Accounts.Take(3).Select(each => each.Id)],
        LedgerScript.KeyOf("bank"))
    { Format = Block.MandateFormat });

    public void Import(string name, long balance, string displayName = "")
    {
        (int id, BlockKey key) = (State.Accounts.Count + 1, NextKey(Limits.Bank));
        Money credit = new(Math.Max(balance, 0));
        Append(new Block.Open(State.Epoch, key, Now, id, name, credit, LedgerScript.KeyOf(name))
        { Format = Block.MandateFormat });
        OpeningTerms terms = new(id, new(credit.Minor - balance), default, displayName, Setting.Guardians.None, null);
        Append(new ImportBlock(State.Epoch, new BlockKey(key.Token, 1), Now, terms, default));
    }

    public TransferId Deposit(int account, long minor, DateOnly? valueDate = null)
    {
        TransferId id = new((ulong)State.Count);
        OperatorOrder.Deposit order = new(account, new(minor), id, "", "") { ValueDate = valueDate };
        Append(new OperatorBlock(State.Epoch, NextKey(Limits.Bank), Now, order, default)
        { Format = Block.MandateFormat });
        return id;
    }

    public void Pay(int from, int to, long minor, TransferTerms? terms = null, Outcome outcome = Outcome.Success)
    {
        Transfer transfer = new(new((ulong)State.Count), from, to, new(minor), "", Now) { Terms = terms };
        Append(new Block.Payment(State.Epoch, NextKey(transfer.Signer), transfer, outcome, new(1, default), Now)
        { Format = Block.MandateFormat });
    }

    public Statement Statement(int account, Period period) =>
        Fill(new StatementBuilder(State, State.Count, account, period)).Build();

    public Report Report(Period period) => Fill(new ReportBuilder(State, State.Count, period)).Build();

    private T Fill<T>(T reader) where T : PeriodReader
    {
        foreach (int index in reader.Ranges.SelectMany(range => Enumerable.Range((int)range.From, range.Count)))
        {
            reader.Add(Blocks[index], index);
        }

        reader.Complete(State);
        return reader;
    }

    private BlockKey NextKey(int maker) => new(new Token(State.Count + 1, maker), 0);

    private void Append(Block block)
    {
        Assert.Equal(LedgerFault.None, State.TryAppend(block));
        Blocks.Add(block);
    }
}
