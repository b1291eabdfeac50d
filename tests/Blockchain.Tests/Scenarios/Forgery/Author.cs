using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Tests.Scenarios.Forgery;

/// <summary>Writes random blocks that follow the ledger's rules as far as its keys allow. With every key it writes an
/// honest ledger; where it lacks one, it signs with a key of its own.</summary>
/// <param name="keys">The keys that it holds. New accounts get those that the ledger has not seen.</param>
internal sealed class Author(Random random, IReadOnlyList<KeyPair> keys)
{
    public const long DayMs = 86_400_000;

    /// <summary>The start of 2020.</summary>
    public const long StartMs = 1_577_836_800_000;

    private static readonly long[] ExtremeAmounts = [0, 1, Limits.AmountMinor, Limits.AmountMinor + 1, long.MaxValue];
    private static readonly long[] ExtremeTimes =
        [0, StartMs, 253_402_300_799_999, 253_402_300_800_000, long.MaxValue - 1, long.MaxValue];

    /// <summary>Whether some of its amounts and times are boundary values, which the rules may refuse.</summary>
    public bool IsExtreme { get; init; }

    /// <summary>Writes the next request or view change, and appends it to the state.</summary>
    /// <param name="format">The lowest format of the bank's blocks.</param>
    public Block[] Write(LedgerState state, byte format)
    {
        Block[] blocks = Choose(state, Math.Max(format, state.Format));
        Array.ForEach(blocks, block => state.TryAppend(block));
        if (blocks[^1] is Block.View or Block.Payment)
        {
            return blocks;
        }

        Block last = blocks[^1];
        Block view = View(state, last.Format, last.UnixMs, new BlockKey(last.Key.Token, blocks.Length));
        state.TryAppend(view);
        return [.. blocks, view];
    }

    /// <summary>A checkpoint for one block of the chain with these hashes.</summary>
    public Checkpoint SignCheckpoint(IReadOnlyList<Hash> hashes, int index, PublicKey bank) =>
        new(index, hashes[index], Sign(bank, Checkpoint.Digest(hashes[0], index, hashes[index])));

    private static BlockKey NextKey(LedgerState state, int client = Limits.Bank) =>
        new(new Token(state.LastKey.Token.Clock + 1, client), 0);

    private Block[] Choose(LedgerState state, byte format)
    {
        long now = Time(Math.Max(state.Bookings.LatestMs, StartMs), random.NextInt64(5 * DayMs));
        PublicKey? unused = keys.Skip(1).FirstOrDefault(key => !state.HasKey(key.PublicKey))?.PublicKey;
        int choice = state.Accounts.Count < 2 ? random.Next(2) : random.Next(10);

        // It seldom attempts what it has no key for.
        bool signsAnyway = random.Next(8) == 0;
        Account[] owners = [.. state.Accounts.Where(account => signsAnyway || Holds(account.PublicKey))];
        Account[] payers = [.. owners.Where(account => state.IsMember(account.Id))];
        return choice switch
        {
            _ when state.Count == 0 => [View(state, format, now)],
            2 when format >= 2 && owners.Length > 0 && unused is { } key =>
                [Rotate(state, Any(owners), format, now, key)],
            3 when format >= Block.BookkeepingFormat && (signsAnyway || Holds(state.BankKey)) =>
                [Deposit(state, format, now)],
            > 3 when payers.Length > 0 => Request(state, Any(payers), now),
            _ when choice % 2 == 0 && unused is { } key => Open(state, format, now, key),
            _ => [View(state, format, now)],
        };
    }

    private Block.View View(LedgerState state, byte format, long now, BlockKey? place = null) => new(
        state.Epoch + 1, place ?? NextKey(state), now, [.. state.Accounts.Select(account => account.Id)],
        state.Count == 0 ? keys[0].PublicKey : state.BankKey)
    { Format = format };

    private Block[] Open(LedgerState state, byte format, long now, PublicKey key)
    {
        (int id, BlockKey place) = (state.Accounts.Count + 1, NextKey(state));
        Block open = new Block.Open(state.Epoch, place, now, id, $"member-{id}", Amount(100), key) { Format = format };
        if (format < Block.MandateFormat || random.Next(2) == 0)
        {
            return [open];
        }

        OpeningTerms terms = new(id, Amount(20), Amount(20), "María", Setting.Guardians.None, null);
        Signature signature = Sign(key, terms.Digest(state.LedgerId));
        BlockKey second = new(place.Token, 1);
        return [open, new ImportBlock(state.Epoch, second, now, terms, signature) { Format = format }];
    }

    private Block.KeyChange Rotate(LedgerState state, Account owner, byte format, long now, PublicKey key)
    {
        Signature signature = Sign(owner.PublicKey, Block.KeyChange.Digest(state.LedgerId, owner.Id, key));
        return new(state.Epoch, NextKey(state), now, owner.Id, key, signature) { Format = format };
    }

    private OperatorBlock Deposit(LedgerState state, byte format, long now)
    {
        OperatorOrder.Deposit order = new(AnyAccount(state), Amount(50), NewId(), "cash", "");
        return new OperatorBlock(state.Epoch, NextKey(state), now, order, default) { Format = format }
            .Signed(state.LedgerId, digest => Sign(state.BankKey, digest));
    }

    private Block[] Request(LedgerState state, Account signer, long now)
    {
        Token token = NextKey(state, signer.Id).Token;
        Transfer[] transfers = [.. Enumerable.Range(0, random.Next(1, 4)).Select(_ => Order(state, signer.Id, now))];
        SignedRequest request = new(state.Epoch, token, transfers, default) { Format = state.Format };
        Signature signature = Sign(signer.PublicKey, request.Digest(state.LedgerId));
        IReadOnlyList<Outcome> outcomes = state.Preview(transfers);
        if (state.Format > 1)
        {
            long? booked = state.Format >= Block.BookkeepingFormat ? now : null;
            return Block.Payment.OfRequest(state.Epoch, token, transfers, outcomes, signature, booked, state.Format);
        }

        return
        [
            .. transfers.Select((transfer, seq) => new Block.Payment(
                state.Epoch, new BlockKey(token, seq), transfer, outcomes[seq],
                seq == 0 ? OwnerSignature.OfFormat1(signature) : null)
            { Format = 1 }),
        ];
    }

    private Transfer Order(LedgerState state, int signer, long now)
    {
        int other = AnyAccount(state);
        long time = Time(now, random.NextInt64(-DayMs, 9 * DayMs));
        Transfer plain = new(NewId(), signer, other, Amount(30), "memo", time);
        Transfer setting = plain with { To = 0, Amount = Money.Zero };
        return (state.Format, random.Next(8)) switch
        {
            ( >= Block.BookkeepingFormat, 0) => plain with { To = 0, Terms = new TransferTerms.Withdrawal() },
            ( >= Block.MandateFormat, 1) => setting with { Terms = new Setting.Allow(other, Amount(90)) },
            ( >= Block.MandateFormat, 2) => setting with { Terms = new Setting.DisplayName($"name {random.Next(99)}") },
            ( >= Block.MandateFormat, 3) =>
                plain with { From = other, To = signer, Terms = new TransferTerms.Collection() },
            _ => plain,
        };
    }

    private bool Holds(PublicKey key) => keys.Any(held => held.PublicKey == key);

    private Account Any(Account[] accounts) => accounts[random.Next(accounts.Length)];

    private int AnyAccount(LedgerState state) => 1 + random.Next(state.Accounts.Count);

    private Money Amount(int most) => new(Vary(random.Next(1, most * 100), ExtremeAmounts));

    private long Time(long start, long offset) =>
        Vary(long.CreateSaturating(Int128.Max(0, (Int128)start + offset)), ExtremeTimes);

    private long Vary(long usual, long[] extremes) =>
        IsExtreme && random.Next(6) == 0 ? extremes[random.Next(extremes.Length)] : usual;

    private TransferId NewId() => new((ulong)random.NextInt64(1, long.MaxValue));

    private Signature Sign(PublicKey key, Hash digest) =>
        (keys.FirstOrDefault(held => held.PublicKey == key) ?? keys[0]).Sign(digest);
}
