using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Simulator.Worlds;

/// <summary>Invents a continuation of a ledger and signs it with a member's key. Any field may take a boundary value,
/// but few do at once, so that one invalid field does not hide the others.</summary>
internal sealed class BlockInventor(Prng random, LedgerState ledger, Account signer, long unixMs)
{
    private const int BoundaryPerMille = 70;

    private long LastClock => ledger.LastKey.Token.Clock;

    public SignedRequest Request()
    {
        Transfer[] rows = [.. Enumerable.Range(0, random.Between(1, 3)).Select(_ => Row())];
        if (random.PerMille(200))
        {
            TransferTerms.Atomic batch = new(rows[0].Id, Vary(rows.Length, 0, rows.Length + 1, ushort.MaxValue));
            rows = [.. rows.Select(row => row with { Terms = Vary<TransferTerms?>(batch, [null]) })];
        }

        rows[^1] = Vary(rows[^1], rows[0]);
        (int epoch, Token token) = (Number(ledger.Epoch), new Token(Clock(), Number(signer.Id)));
        return new SignedRequest(epoch, token, rows, Sign(SignedRequest.Digest(ledger.LedgerId, epoch, token, rows)));
    }

    /// <summary>A request or a view change as its receiver decodes it, up to the first unreadable block.</summary>
    public IEnumerable<Block> Blocks()
    {
        Block[] group = random.PerMille(650) ? Payments(Request()) : ViewChange();
        return Vary(group, group[..^1], group[1..], [.. group, .. group])
            .Select(Decode).TakeWhile(block => block is not null).Cast<Block>();
    }

    private static Block? Decode(Block block)
    {
        try
        {
            return Block.Decode(block.Canonical.Span);
        }
        catch (FormatFaultException)
        {
            return null;
        }
    }

    private Block[] Payments(SignedRequest request)
    {
        IReadOnlyList<Outcome> outcomes = ledger.Preview(request.Transfers);
        OwnerSignature owner = new(
            Vary(outcomes.Count, 1, outcomes.Count + 1, Limits.RequestTransfers), request.Signature);
        (long time, byte format) = (Time(), Format());
        return
        [
            .. request.Transfers.Select((row, seq) => new Block.Payment(
                seq == 0 ? request.Epoch : Number(request.Epoch), new BlockKey(request.Token, seq == 0 ? 0 : Seq(seq)),
                row, Vary(outcomes[seq], Enum.GetValues<Outcome>()), seq == 0 ? owner : null, Vary(time, Time()))
            { Format = Vary(format, Format()) }),
        ];
    }

    private Block[] ViewChange()
    {
        Token token = new(Clock(), Number(Limits.Bank));
        (long time, byte format, int epoch, int account) = (Time(), Format(), Number(ledger.Epoch), Number(signer.Id));
        (BlockKey first, PublicKey key) = (new BlockKey(token, Seq(0)), Key());
        Signature handover = Sign(Block.KeyChange.Digest(ledger.LedgerId, account, key));
        OpeningTerms terms = new(account, Amount(), Amount(), string.Empty, Setting.Guardians.None, null);
        OperatorOrder.Deposit deposit = new(account, Amount(), Id(), string.Empty, string.Empty);
        Block[] changes = random.Between(0, 7) switch
        {
            0 or 1 => [new Block.KeyChange(epoch, first, time, account, key, handover) { Format = format }],
            2 => [new Block.Open(epoch, first, time, ledger.Accounts.Count + 1, "x", Amount(), key)
                { Format = format }],
            3 => [new OperatorBlock(epoch, first, time, deposit, default) { Format = format }
                .Signed(ledger.LedgerId, Sign)],
            4 => [new ImportBlock(epoch, first, time, terms, Sign(terms.Digest(ledger.LedgerId)))
                { Format = Math.Max(ledger.Format, Block.MandateFormat) }],
            _ => [],
        };
        int[] members = [.. ledger.Accounts.Where(_ => random.PerMille(750)).Select(each => Number(each.Id))];
        Block.View view = new(
            Number(ledger.Epoch + 1), new BlockKey(token, Seq(changes.Length)), Vary(time, Time()), members,
            Vary(ledger.BankKey, key))
        { Format = Vary(format, Format()) };
        return [.. changes, view];
    }

    private Transfer Row()
    {
        int other = Number(random.Pick(ledger.Accounts).Id);
        TransferTerms? terms = random.Between(0, ledger.Format < Block.BookkeepingFormat ? 99 : 17) switch
        {
            0 => new TransferTerms.Withdrawal(),
            1 => new TransferTerms.Refund(Id()),
            2 => new TransferTerms.Correction(Id(), Number(signer.Id)),
            3 => new Setting.Allow(other, Amount()),
            4 => new Setting.Guardians(Vary(1, 0, 2, byte.MaxValue), [.. Vary<int[]>([other], [], [other, other])]),
            5 => new Setting.DisplayName(Text(Limits.DisplayNameCharacters)),
            6 => new Setting.ApproveKey(other, Key()),
            7 => new Setting.ApproveCorrection(other, Id(), Amount()),
            8 or 9 => new TransferTerms.Collection(),
            10 => new TransferTerms.ClaimPayment(Text(Limits.PaymentKeyCharacters)),
            11 => new Setting.EndClaim(other, Amount(), random.PerMille(500)),
            _ => null,
        };
        Transfer row = new(
            Id(), Number(signer.Id), other, terms is Setting ? Vary(Money.Zero, Amount()) : Amount(),
            Text(Limits.MemoCharacters), Time(), Text(Limits.PaymentKeyCharacters))
        { Terms = terms };
        return terms is TransferTerms.Collection
            ? row with { From = other, To = row.From }
            : row with { To = row.HasPayee ? other : Number(Limits.Bank) };
    }

    private long Clock() => Math.Max(0, Vary(
        LastClock + 1, 0, LastClock, LastClock + Limits.ClockAhead, LastClock + Limits.ClockAhead + 1,
        long.MaxValue - 1, long.MaxValue));

    private long Time() => Vary(
        Math.Max(unixMs, ledger.Bookings.LatestMs), 0, ledger.Bookings.LatestMs, unixMs + FaultInjector.DayMs,
        long.MaxValue);

    private Money Amount() => new(Vary(
        random.Between(1L, 20), 0, signer.Available.Minor, signer.Available.Minor + 1, Limits.AmountMinor,
        Limits.AmountMinor + 1, long.MaxValue));

    private int Number(int usual) =>
        Vary(usual, 0, Math.Max(0, usual - 1), Math.Max(0, usual + 1), ledger.Accounts.Count + 1, int.MaxValue);

    private int Seq(int usual) => Vary(usual, usual + 1, ushort.MaxValue);

    private byte Format() => Vary<byte>(ledger.Format, 1, 2, 3, 4);

    private string Text(int limit) => Vary(string.Empty, "\0", string.Concat(Enumerable.Repeat("\U0001F600", limit)));

    private TransferId Id() => Vary(
        new TransferId(new UInt128(2, random.Bits())), default, new TransferId(UInt128.MaxValue),
        ledger.KeyedDeposits is [.., var deposit] ? deposit.Id : default);

    private PublicKey Key() =>
        Vary(SimulatedSignatures.KeyOf($"{random.Bits()}"), default, signer.PublicKey, ledger.BankKey);

    private Signature Sign(Hash digest) => Vary(SimulatedSignatures.Sign(signer.PublicKey, digest), [default]);

    private T Vary<T>(T usual, params T[] boundaries) =>
        random.PerMille(BoundaryPerMille) ? random.Pick(boundaries) : usual;
}
