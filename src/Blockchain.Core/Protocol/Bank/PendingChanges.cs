using System.Collections.Immutable;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>An account's new key that waits for a view.</summary>
/// <param name="Retiring">The key that the account had when this one was accepted.</param>
internal sealed record PendingKey(NewKey Key, PublicKey Retiring)
{
    /// <summary>A rotation that waits for the gate may be overtaken by one in the recovered blocks.</summary>
    public bool IsOvertaken(LedgerState ledger) =>
        ledger.HasKey(Key.PublicKey) || ledger.Find(Key.Account)!.PublicKey != Retiring;
}

/// <summary>What waits for the next view, apart from joins.</summary>
internal sealed record PendingChanges
{
    public static PendingChanges None { get; } = new();

    public ImmutableHashSet<int> Leavers { get; init; } = [];

    public ImmutableList<PendingKey> Keys { get; init; } = [];

    public IReadOnlyList<OperatorBlock> Orders { get; init; } = [];

    public IReadOnlyList<ImportedAccount> Imports { get; init; } = [];

    public bool IsRotatingKey(int account, LedgerState ledger) =>
        Keys.Exists(each => each.Key.Account == account && !each.IsOvertaken(ledger));

    public bool Uses(PublicKey key) =>
        Keys.Exists(each => each.Key.PublicKey == key) || Imports.Any(import => import.Account.PublicKey == key);

    /// <returns>Null if the key is taken, its account is already getting another, or the view is full.</returns>
    public PendingChanges? TryAdd(NewKey key, LedgerState ledger)
    {
        if (ledger.HasKey(key.PublicKey) || Uses(key.PublicKey) || IsRotatingKey(key.Account, ledger)
            || Keys.Count == Limits.ViewChanges)
        {
            return null;
        }

        PendingKey added = new(key, ledger.Find(key.Account)!.PublicKey);
        return this with { Keys = Keys.RemoveAll(each => each.IsOvertaken(ledger)).Add(added) };
    }
}
