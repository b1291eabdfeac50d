using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Audit;

/// <summary>
/// Judges a ledger from its raw bytes and trusts nobody: each block must decode, hash to what is stored, stand at its
/// place by the replay, and belong to a request that the paying client signed; the bank's checkpoint must fit.
/// Feed it with records in order, then ask <see cref="Finish"/>. It reports the first fault and reads on only to know
/// the hashes, so that <see cref="LedgerComparison"/> can say where two ledgers part.
/// </summary>
/// <param name="later">Takes the claims of all signed blocks instead of having them checked at once: a host checks them
/// on all its cores and reports those that do not hold with <see cref="Reject"/>, all before <see cref="Finish"/>.
/// </param>
public sealed class LedgerAudit(ISignatureScheme signatures, Action<SignatureClaim>? later = null)
{
    private readonly List<Block.Payment> _request = [];
    private Hash _head = Hash.Empty;
    private Hash _wholeHead = Hash.Empty;
    private AuditCounts _whole;
    private long _transfers;
    private SignatureClaim? _rejected;

    /// <summary>The replay of the blocks before the first fault.</summary>
    public LedgerState Ledger { get; } = new();

    /// <summary>Hash of every block read, computed from its bytes, whether or not the block is good.</summary>
    public List<Hash> Hashes { get; } = [];

    /// <summary>What was counted at earlier blocks.</summary>
    public AuditHistory History => field ??= new(Ledger);

    /// <summary>The first fault so far.</summary>
    public AuditFault? Fault { get; private set; }

    /// <summary>Takes the next record as it is stored.</summary>
    /// <returns>The block; null when it, or one before it, is not good.</returns>
    public Block? Add(RawBlock record)
    {
        long expected = Hashes.Count;
        Link(record.Canonical.Span);
        return Fault is null ? Judge(record, expected) : null;
    }

    /// <summary>Takes the next block, which has been decoded already and comes without a hash.</summary>
    public void Add(Block block)
    {
        Link(block.Canonical.Span);
        if (Fault is null)
        {
            Append(Hashes.Count - 1, block);
        }
    }

    /// <summary>Says that a claim does not hold. Claims are made before anything behind them is judged, so the earliest
    /// of them comes before every other fault.</summary>
    public void Reject(SignatureClaim claim)
    {
        if (_rejected is null || claim.Start < _rejected.Start)
        {
            _rejected = claim;
            Fault = claim.ToFault();
        }
    }

    /// <summary>Reports a fault that a reader found, such as a record that is no record. Only the first one
    /// counts.</summary>
    public void Fail(long index, AuditFaultKind kind, string explanation) =>
        Fault ??= new AuditFault(index, kind, explanation);

    /// <summary>Compares a balance that is stored beside the blocks with the replay.</summary>
    public void CheckAccount(int account, string name, PublicKey key, Money balance)
    {
        string? difference = Ledger.Find(account) switch
        {
            null => "no block opens it",
            var replayed when replayed.Name != name
                => $"it is called '{name}' and the blocks call it '{replayed.Name}'",
            var replayed when replayed.PublicKey != key => "its key is not the one in its OPEN block",
            var replayed when replayed.Balance != balance
                => $"it holds {balance} and the blocks give {replayed.Balance}",
            _ => null,
        };
        if (difference is not null)
        {
            Fail(Ledger.Count - 1, AuditFaultKind.WrongCopy, $"the row of account {account} is wrong: {difference}");
        }
    }

    /// <summary>Says that nothing follows, and judges the end.</summary>
    /// <param name="checkpoint">The bank's latest signed checkpoint that came with the ledger, null for none.</param>
    /// <param name="mayEndInsideRequest">Whether the source may stop between two blocks of one request: a client's file
    /// behind a crash may, the bank's ledger may not. Such blocks do not count. What a checkpoint covers must be whole
    /// in any case.</param>
    public AuditReport Finish(Checkpoint? checkpoint, bool mayEndInsideRequest = false)
    {
        // Checked here even if other signatures are deferred or skipped: only it shows that a format 1 tail is whole.
        bool isWhole = _request.Count == 0 || BlockGroup.Check(_request, Ledger, signatures) == LedgerFault.None;
        int unfinished = Fault is null && !isWhole ? _request.Count : 0;
        long start = Hashes.Count - unfinished;
        if (unfinished > 0 && (!mayEndInsideRequest || checkpoint?.Index >= start))
        {
            int client = _request[0].Key.Token.Client;
            Fail(start, AuditFaultKind.UnfinishedRequest, _request[0].Format == 1
                ? $"the last request is truncated, or client {client} did not sign it"
                : $"client {client} signed {_request[0].Owner!.Value.Transfers} transfers as one request, but only "
                    + $"{unfinished} are present");
            unfinished = 0;
        }

        if (checkpoint is not null)
        {
            CheckCheckpoint(checkpoint);
        }

        if (Ledger.Accounts.Sum(account => account.Balance.Minor) != Ledger.Deposits.Minor - Ledger.Withdrawals.Minor)
        {
            Fail(Ledger.Count - 1, AuditFaultKind.WrongCopy, "the balances do not sum to deposits minus withdrawals");
        }

        AuditCounts counts = _rejected?.Before ?? (unfinished > 0 ? _whole : Counts);
        return new AuditReport(
            Hashes.Count - unfinished,
            unfinished > 0 ? _wholeHead : _head,
            counts.Transfers,
            counts.Accounts,
            counts.Total,
            unfinished,
            Fault is null ? checkpoint : null,
            Fault)
        {
            Deposits = counts.Deposits,
            Withdrawals = counts.Withdrawals,
            Format = _rejected?.Before.Format ?? Ledger.Format,
        };
    }

    /// <summary>Checks that the bank has signed a checkpoint, and that it fits the blocks so far.</summary>
    public void CheckCheckpoint(Checkpoint checkpoint)
    {
        if (Hashes.Count == 0 || checkpoint.Index >= Hashes.Count)
        {
            Fail(
                Hashes.Count,
                AuditFaultKind.WrongCheckpoint,
                $"the ledger ends before it, and the bank has signed one that reaches block {checkpoint.Index}");
        }
        else if (Hashes[(int)checkpoint.Index] is var given && given != checkpoint.Hash)
        {
            Fail(
                checkpoint.Index,
                AuditFaultKind.WrongCheckpoint,
                $"the bank signed hash {checkpoint.Hash.Beside(given)} for this block and the ledger gives "
                    + $"{given.Beside(checkpoint.Hash)}, so it or a block before it was changed");
        }
        else if (Ledger.Count > 0 && !checkpoint.IsSignedBy(Ledger.BankKey, Ledger.LedgerId, signatures))
        {
            Fail(
                checkpoint.Index,
                AuditFaultKind.UnsignedCheckpoint,
                "the checkpoint at this block does not carry the signature of the bank of this ledger");
        }
    }

    private AuditCounts Counts => new(_transfers, Ledger.Accounts.Count, Ledger.Total)
    {
        Deposits = Ledger.Deposits,
        Withdrawals = Ledger.Withdrawals,
        Format = Ledger.Format,
    };

    private void Link(ReadOnlySpan<byte> canonical)
    {
        _head = Hash.Link(_head, canonical);
        Hashes.Add(_head);
    }

    private Block? Judge(RawBlock record, long expected)
    {
        if (record.Index != expected)
        {
            Fail(
                expected, AuditFaultKind.WrongIndex,
                $"expected block {expected} but found block {record.Index}");
        }
        else if (record.Hash is { } hash && hash != _head)
        {
            Fail(
                expected, AuditFaultKind.WrongHash,
                $"its stored hash is {hash.Beside(_head)} but its content hashes to {_head.Beside(hash)}");
        }
        else if (Decode(record) is { } block)
        {
            Append(expected, block);
            return Fault is null ? block : null;
        }

        return null;
    }

    private Block? Decode(RawBlock record)
    {
        try
        {
            return Block.Decode(record.Canonical.Span);
        }
        catch (NewerFormatException newer)
        {
            Fail(record.Index, AuditFaultKind.NewerFormat, newer.Message);
            return null;
        }
        catch (Exception fault) when (fault is FormatFaultException or InvariantException)
        {
            Fail(record.Index, AuditFaultKind.NotABlock, $"its bytes are not a valid block: {fault.Message}");
            return null;
        }
    }

    private void Append(long index, Block block)
    {
        if (_request is [{ Format: 1 } first, ..] && !BlockGroup.Continues(first, block))
        {
            CloseRequest();
        }

        if (block is not Block.Payment and { Signer: not null })
        {
            Claim(index, [block]);
        }

        if (Fault is not null)
        {
            return;
        }

        LedgerFault fault = Ledger.TryAppend(block, _head);
        if (fault != LedgerFault.None)
        {
            Fail(index, AuditFaultKind.WrongPlace, $"{block.Kind} {block.Key} is not allowed here: {fault.Describe()}");
            return;
        }

        History.Add(block);
        if (block is Block.Payment payment)
        {
            _request.Add(payment);
            _transfers++;
        }

        if (_request.Count == 0 || BlockGroup.IsFull(_request[0], _request.Count))
        {
            CloseRequest();
        }
    }

    private void CloseRequest()
    {
        (_wholeHead, _whole) = (Ledger.Head, Counts);
        History.EndGroup(_whole);
        if (_request.Count > 0)
        {
            Claim(Ledger.Count - _request.Count, [.. _request]);
            _request.Clear();
        }
    }

    private void Claim(long start, Block[] group)
    {
        SignatureClaim claim = new(start, group, Ledger.LedgerId, BlockGroup.FindKey(group[0], Ledger), Counts);
        if (later is not null)
        {
            later(claim);
        }
        else if (!claim.Holds(signatures))
        {
            Reject(claim);
        }
    }
}
