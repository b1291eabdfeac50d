using Blockchain.Bank.Store;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Bank.Service;

/// <summary>What a <see cref="BankService"/> starts from.</summary>
public sealed record BankStart
{
    /// <summary>Where the ledger is kept. The service closes it.</summary>
    public required ILedgerStore Store { get; init; }

    /// <summary>The stored ledger, replayed.</summary>
    public required LedgerState Ledger { get; init; }

    /// <summary>The bank's public key.</summary>
    public required PublicKey BankKey { get; init; }

    /// <summary>Signs with the bank's key; called from any thread.</summary>
    public required Func<Hash, Signature> Sign { get; init; }

    /// <summary>What a new account starts with.</summary>
    public required Money Deposit { get; init; }

    /// <summary>Silence after which a member is evicted.</summary>
    public required TimeSpan Lease { get; init; }

    /// <summary>Whether <see cref="Deposit"/> was named for this start.</summary>
    internal bool IsDepositChosen { get; init; }

    /// <summary>Whether browsers on other machines are served over plain HTTP.</summary>
    internal bool IsUnencrypted { get; init; }

    internal AccountHistory History { get; init; } = new();

    /// <summary>Replays a store and says what the bank starts from.</summary>
    /// <param name="replay">What was replayed of it before; null for nothing.</param>
    /// <exception cref="IntegrityException">The stored ledger contradicts itself.</exception>
    public static BankStart From(
        ILedgerStore store,
        PublicKey bankKey,
        Func<Hash, Signature> sign,
        Money deposit,
        TimeSpan lease,
        BankReplay? replay = null)
    {
        replay = replay?.Ledger.Fits(store) == true ? replay : new BankReplay();
        LedgerState ledger = replay.Ledger.Complete(store);
        if (ledger.LastKey.Token.Clock > ClockRange.Max)
        {
            throw new IntegrityException(
                ledger.Count - 1, "a member's request has exhausted the Lamport clock, so this ledger cannot continue");
        }

        return new BankStart
        {
            Store = store,
            Ledger = ledger,
            BankKey = bankKey,
            Sign = sign,
            Deposit = deposit,
            Lease = lease,
            History = replay.History,
        };
    }
}

/// <summary>What the blocks of a ledger give. A bank that waits for the ledger can begin with it.</summary>
public sealed class BankReplay
{
    /// <summary>Begins before the first block.</summary>
    public BankReplay() => Ledger = new LedgerReplay(History.Add);

    /// <summary>The ledger and its accounts.</summary>
    public LedgerReplay Ledger { get; }

    internal AccountHistory History { get; } = new();
}

/// <summary>The outcome of a join: one of the two.</summary>
public sealed record JoinResult(JoinAccepted? Accepted, JoinRefusal? Refusal);
