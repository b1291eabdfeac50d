using Blockchain.Bank.Contracts;
using Blockchain.Bank.Store;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bank.Admin;

/// <summary>How <c>status</c> shows the entries that a failover has lost, and the command that clears them.</summary>
internal static class LossCommands
{
    private const int MaxShown = 20;

    public static AdminCommand Clear { get; } = new(
        "clear-losses", [], "--json", "Clears the list of entries that a failover has lost, and prints it.",
        static line => line.Words is [] ? (bank, cancel) => ClearAsync(bank, line.Console, cancel) : null)
    {
        Effect = AdminEffect.SeveralSteps,
    };

    public static IEnumerable<string> StatusLines(BankStatusDto status)
    {
        if (status.Lost is not [_, ..] lost)
        {
            yield break;
        }

        yield return "warning    a failover lost these confirmed entries:";
        foreach (LostEntryDto entry in lost.OrderBy(entry => entry.Repeated).Take(MaxShown))
        {
            yield return $"lost       {Describe(entry)}";
        }

        if (lost.Length > MaxShown)
        {
            yield return Invocation.Here(
                $"lost       {lost.Length - MaxShown} more, which 'blockchain admin status --json' lists");
        }

        // During a restore, clients may still supply the blocks.
        if (status.State != BankStates.Serving)
        {
            yield break;
        }

        yield return "next       repeat each one that you still want, and only once, with its key if it had one.";
        yield return Invocation.Here("next       'blockchain admin clear-losses' then clears this list.");
        if (lost.Any(entry => entry.Block is not null))
        {
            yield return "warning    a client that holds a lost block will raise an ALARM.";
        }
    }

    private static async Task<AdminReply> ClearAsync(IBankAdmin bank, AdminConsole console, CancellationToken cancel)
    {
        ClearedLossesDto result = await console.Attempt.SendAsync(() => bank.ClearLossesAsync(cancel));
        return result.Cleared is []
            ? new(result, "there are no losses to clear")
            : new(result, [.. result.Cleared.Select(entry => $"cleared  {Describe(entry)}")]);
    }

    private static string Describe(LostEntryDto entry) =>
        LostEntry.Describe(entry.Block, entry.Text) + (entry.Repeated ? "  (already repeated)" : string.Empty);
}
