using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Format;
using Blockchain.Tests.Scenarios.Bookkeeping;
using static Blockchain.Core.Ledger.Outcome;

namespace Blockchain.Tests.Scenarios.Mandates;

/// <summary>Account 3 has a deposit of 10.00, has allowed account 1 to collect 3.00, and needs both other accounts as
/// guardians. Account 1 has approved a key and a correction of 9.00.</summary>
[Slow]
public sealed class MandateAuditTests : IDisposable
{
    private static readonly OpeningTerms Terms = new(4, new(1_00), new(2_00), "María", new(1, [1]), new(1, new(3_00)));

    private readonly SampleBooks _books = SampleBooks.InFormat4();
    private readonly Verifiers _verifiers;
    private readonly PublicKey _key;
    private readonly TransferId _deposit;

    public MandateAuditTests()
    {
        OperatorOrder.Deposit deposit = _books.Deposit(3, 10_00) with { ValueDate = new DateOnly(2025, 12, 31) };
        (_verifiers, _key, _deposit) = (new(_books), _books.NewKey(), deposit.Id);
        _books.Order(deposit);
        _books.Pay(_books.Set(3, new Setting.Allow(1, new Money(3_00))));
        NameGuardians();
        Approve(1);
    }

    public static TheoryData<string> ForgeryNames => new(Forgeries.Keys);

    private static Dictionary<string, Func<MandateAuditTests, Block[]>> Forgeries => new()
    {
        ["collection above its allowance"] = it => it.Collect(3_01),
        ["collections above their allowance"] = it => it.Pay(it._books.Collection(3, 1, 2_00)).Collect(1_01),
        ["collection after its revocation"] = it => it.Pay(it._books.Set(3, new Setting.Allow(1, default))).Collect(1),
        ["key with too few approvals"] = it => it.Recover(3, it._key),
        ["key with one guardian counted twice"] = it => it.Approve(1).Recover(3, it._key),
        ["key that was not the approved one"] = it => it.Approve(2).Recover(3, it._books.NewKey()),
        ["key that was approved for another account"] = it => it.Approve(2).Recover(2, it._key),
        ["key after a change of key"] = it => it.Approve(2).Rotate().Recover(3, it._key),
        ["key after a guardian's change of key"] = it => it.Approve(2).Rotate(account: 2).Recover(3, it._key),
        ["key after a change of guardians"] = it => it.Approve(2).NameGuardians().Recover(3, it._key),
        ["key that the bank signed"] = it => it.RotateAsBank(),
        ["correction with too few approvals"] = it => it.Correct(9_00),
        ["correction with one guardian counted twice"] = it => it.Approve(1).Correct(9_00),
        ["correction of another amount"] = it => it.Approve(2).Correct(10_00),
        ["correction after a change of key"] = it => it.Approve(2).Rotate().Correct(9_00),
        ["correction after a change of guardians"] = it => it.Approve(2).NameGuardians().Correct(9_00),
        ["correction with used approvals"] = it =>
            it.Approve(2).Pay(it._books.Correction(it._deposit, 3, 1, 9_00)).Correct(1_00),
        ["approval replayed as it was"] = it => it.NameGuardians().Replay(newIds: false),
        ["approval replayed under new ids"] = it => it.NameGuardians().Replay(newIds: true),
        ["correction that the bank signed as itself"] = it => it.CorrectAsBank(signer: 0),
        ["correction that the bank signed as the owner"] = it => it.CorrectAsBank(signer: 3),
        ["import that the bank attached to a joiner"] = it => it.Import(isSignedByBank: true, laterBy: 0),
        ["import after the view change that opened it"] = it => it.Import(isSignedByBank: false, laterBy: 1),
    };

    private LedgerState State => _books.State;

    private long NextClock => State.LastKey.Token.Clock + 1;

    public void Dispose() => _verifiers.Dispose();

    [Theory]
    [MemberData(nameof(ForgeryNames))]
    public Task A_forgery_under_the_banks_checkpoint_fails_every_verifier(string name) =>
        _verifiers.ShouldRejectAsync(Forgeries[name](this));

    [Fact]
    public void A_replay_names_the_broken_rule()
    {
        State.TryAppend(Recover(3, _key)[0]).Should().Be(LedgerFault.NotApproved);
        State.TryAppend(Import(isSignedByBank: false, laterBy: 1)[0]).Should().Be(LedgerFault.WrongImport);
    }

    [Fact]
    public async Task The_same_operations_verify_when_they_are_authorized_and_each_has_a_receipt()
    {
        Approve(2).Pay(_books.Set(2, new Setting.DisplayName("<b>\"Zoë\" 🌻")));
        foreach (Func<Block[]> next in (Func<Block[]>[])
            [() => Collect(3_00), () => Correct(9_00), () => Recover(3, _key), () => Import(false, laterBy: 0)])
        {
            Array.ForEach(next(), Append);
        }

        Pay(_books.Plain(3, 2, 1_00));
        string export = await _verifiers.ExportAsync();

        (await _verifiers.VerifyAsync(export)).Report!.Fault.Should().BeNull();
        Verifiers.ExpectFromPython(export, 0, "total 30.00");
        _verifiers.CheckIndependently().Should().Equal(22_00, 7_00, 2_00, -1_00);
        await _verifiers.ShouldAcceptReceiptsAsync(format: 4);
    }

    [Theory]
    [InlineData("\"valueDate\":\"2025-12-31\"", "\"valueDate\":\"2026-01-01\"")]
    [InlineData("\"type\":\"ALLOW\"", "\"type\":\"ALLOW\",\"text\":\"gift\"")]
    [InlineData("\"threshold\":2", "\"threshold\":1")]
    [InlineData("\"kind\":\"VIEW\"", "\"kind\":\"VIEW\",\"creditLimit\":\"1.00\"")]
    [InlineData("\"kind\":\"TRANSFER\"", "\"kind\":\"TRANSFER\",\"valueDate\":\"2025-12-31\"")]
    public async Task A_value_changed_or_added_in_the_export_is_found(string old, string changed)
    {
        string export = (await _verifiers.ExportAsync()).Replace(old, changed);

        (await _verifiers.VerifyAsync(export)).Report!.Holds.Should().BeFalse();
        Verifiers.ExpectFromPython(export, 4, "FAILED block");
    }

    [Fact]
    public void Every_new_block_survives_bytes_and_JSON_and_is_refused_in_format_3()
    {
        Block[] blocks =
        [
            .. new Vectors(VectorDocument.Load().Read()).Format4,
            new ImportBlock(1, default, 0, new(1, default, default, "", Setting.Guardians.None, null), default),
            new ImportBlock(1, default, 0, Terms with { Allowance = new(1, default) }, default),
        ];
        foreach (Block block in blocks)
        {
            byte[] bytes = block.Canonical.ToArray();
            BlockDto json = BlockJson.From(block, 0, default, default, true);

            BlockJson.From(Block.Decode(bytes), 0, default, default, true).Should().BeEquivalentTo(json);
            BlockJson.ToBlock(json).Canonical.ToArray().Should().Equal(bytes);
            if (block is Block.Payment or OperatorBlock or ImportBlock)
            {
                FluentActions.Invoking(() => Block.Decode([3, .. bytes[1..]])).Should().Throw<FormatFaultException>();
                FluentActions.Invoking(() => BlockJson.ToBlock(json with { Format = 3 }))
                    .Should().Throw<FormatFaultException>();
            }
        }
    }

    private void Append(Block block)
    {
        State.TryAppend(block).Should().Be(LedgerFault.None);
        _books.Blocks.Add(block);
    }

    private MandateAuditTests Pay(params Transfer[] transfers)
    {
        _books.Pay(transfers).Should().OnlyContain(outcome => outcome == Success);
        return this;
    }

    private MandateAuditTests NameGuardians() => Pay(_books.Set(3, new Setting.Guardians(2, [1, 2])));

    private MandateAuditTests Approve(int guardian) => Pay(
        _books.Set(guardian, new Setting.ApproveKey(3, _key)),
        _books.Set(guardian, new Setting.ApproveCorrection(3, _deposit, new Money(1_00))));

    private MandateAuditTests Rotate(int account = 3)
    {
        _books.ChangeView([_books.Rotation(account, _books.NewKey())]);
        return this;
    }

    private Block[] Collect(long minor) => _books.Forge([_books.Collection(3, 1, minor)], Success);

    private Block[] Correct(long minor) => _books.Forge([_books.Correction(_deposit, 3, 1, minor)], Success);

    private Block[] Recover(int account, PublicKey key) =>
        [new Block.KeyChange(State.Epoch, new(new(NextClock, 0), 0), 5_000, account, key, default) { Format = 4 }];

    /// <summary>Copies the voided approvals of account 1, with their signature, to the end of the ledger.</summary>
    private Block[] Replay(bool newIds)
    {
        Block.Payment[] old =
            [.. _books.Blocks.OfType<Block.Payment>().Where(it => it.Transfer.Terms is Setting.Approval)];
        Transfer[] rows = [.. old.Select(it => newIds ? _books.Set(1, (Setting)it.Transfer.Terms!) : it.Transfer)];
        return Block.Payment.OfRequest(
            State.Epoch, new Token(NextClock, 1), rows, [Success, Success], old[0].Owner!.Value.Signature, 5_000, 4);
    }

    private Block[] RotateAsBank()
    {
        Signature signature = _books.Sign(State.BankKey, Block.KeyChange.Digest(State.LedgerId, 3, _key));
        return [new Block.KeyChange(State.Epoch, new(new(NextClock, 0), 0), 5_000, 3, _key, signature) { Format = 4 }];
    }

    private Block[] CorrectAsBank(int signer)
    {
        (Token token, Transfer[] rows) = (new(NextClock, signer), [_books.Correction(_deposit, 3, signer, 9_00)]);
        Signature signature =
            _books.Sign(State.BankKey, SignedRequest.Digest(State.LedgerId, State.Epoch, token, rows));
        return Block.Payment.OfRequest(State.Epoch, token, rows, [Success], signature, 5_000, 4);
    }

    private Block[] Import(bool isSignedByBank, int laterBy)
    {
        (long clock, PublicKey key) = (NextClock, _books.NewKey());
        Append(new Block.Open(State.Epoch, new(new(clock, 0), 0), 5_000, 4, "maria", default, key) { Format = 4 });
        Signature signature = _books.Sign(isSignedByBank ? State.BankKey : key, Terms.Digest(State.LedgerId));
        return [new ImportBlock(State.Epoch, new(new(clock + laterBy, 0), 1), 5_000, Terms, signature)];
    }
}
