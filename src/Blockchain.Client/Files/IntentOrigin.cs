using System.Collections.Immutable;
using Blockchain.Core;
using Blockchain.Core.Ledger;

namespace Blockchain.Client.Files;

/// <summary>The history on which a stored transfer was entered.</summary>
/// <param name="Anchor">A block that fixes the meaning of its account numbers.</param>
public sealed record IntentOrigin(BlockRef Anchor)
{
    /// <summary>The names of its accounts, recorded when the client gave up that history.</summary>
    public ImmutableDictionary<int, string> Names { get; init; } = [];

    /// <summary>For a transfer or an atomic batch that an earlier release stored without an anchor.</summary>
    public static IntentOrigin Assume(IEnumerable<Transfer> rows, LedgerState ledger)
    {
        bool fits = rows.All(
            row => !(row.Terms?.Format > ledger.Format) && AccountsOf(row).All(id => ledger.Find(id) is not null));
        return new(fits ? ledger.Anchor : default);
    }

    /// <summary>An origin that no ledger has, so that the transfer is held.</summary>
    /// <param name="ledger">The chain that the client gives up.</param>
    public IntentOrigin Abandon(Transfer transfer, LedgerState ledger) => new(default(BlockRef))
    {
        Names = ledger.Holds(Anchor)
            ? AccountsOf(transfer).Select(ledger.Find).OfType<Account>().ToImmutableDictionary(a => a.Id, a => a.Name)
            : Names,
    };

    /// <summary>What to call one of the transfer's accounts on any other history.</summary>
    public string NameOf(int account) =>
        Names.GetValueOrDefault(account) ?? $"account {account} of the earlier history";

    private static IEnumerable<int> AccountsOf(Transfer transfer)
    {
        int[] all = [transfer.Signer, transfer.From, transfer.To, .. (transfer.Terms as Setting)?.Accounts ?? []];
        return all.Distinct().Where(id => id != Limits.Bank);
    }
}
