using Blockchain.Client.Application;
using Blockchain.Client.Prompt;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Client.Hosting.Prompt;

/// <summary>Says to who leaves what came of payments that nobody has told of yet, and what becomes of those that are
/// still under way.</summary>
public sealed class Farewell(IClientSession session, TimeProvider time, Action<string> tell)
{
    private const int MostLines = 5;

    // Longer than a payment takes with members that answer. Who leaves does not wait for others.
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(500);
    private readonly ClientQueries _queries = new(session);

    /// <summary>Waits a moment for what is under way, before the client leaves.</summary>
    public async Task WaitAsync()
    {
        long since = time.GetTimestamp();
        using Lookout outcomes = new(session, time, Lookout.IsOutcome);
        try
        {
            while (session.BankReachable && time.GetElapsedTime(since) < Patience
                && (await _queries.PendingAsync()).Count > 0)
            {
                await outcomes.PauseAsync(BankWait.LookAgain, CancellationToken.None);
            }
        }
        catch (OperationCanceledException)
        {
            // It has stopped by itself, and said why.
        }
    }

    /// <summary>Says what came of each, and what is kept. Once the client has left its view.</summary>
    /// <exception cref="OperationCanceledException">The client has stopped.</exception>
    public async Task TellAsync()
    {
        IReadOnlyList<Transfer> untold = session.Untold;
        if (untold.Count == 0)
        {
            return;
        }

        // Held transfers were reported at the start.
        HeldTransfer[] foreign = await _queries.HeldAsync();
        HeldText.Lines(Array.FindAll(foreign, each => !each.IsHeld)).ToList().ForEach(tell);
        untold =
        [
            .. untold.Except(foreign.Select(each => each.Transfer))
                .Where(each => !session.IsCopied(each.Id)),
        ];
        Wording wording = await session.NamesAsync();
        Dictionary<TransferId, long> settled = await _queries.BlocksOfAsync(untold);
        List<Transfer> kept = [];
        foreach (Transfer transfer in untold)
        {
            if (!settled.TryGetValue(transfer.Id, out long index))
            {
                kept.Add(transfer);
                continue;
            }

            tell(wording.Place((Block.Payment)(await session.ReadBlocksAsync(index, 1))[0].Block, index));
            session.Told(transfer.Id);
        }

        kept.Take(MostLines).Select(transfer => $"{wording.Of(transfer)}: pending").ToList().ForEach(tell);
        if (kept.Count > MostLines)
        {
            tell($"and {kept.Count - MostLines} more");
        }

        if (kept.Count > 0)
        {
            (string what, string them) = kept.Count == 1 ? ("This transfer is", "it") : ("These transfers are", "them");
            if (StopReason.Find(session) is { Exit: Infrastructure.ExitCode.Integrity })
            {
                tell($"{what} still pending and saved. 'client rejoin' would hold {them} for review.");
                return;
            }

            string resumes = kept.Count == 1 ? "it resumes" : "they resume";
            tell($"{what} still pending and saved: {resumes} when you restart {wording.Client(kept[0].Signer)}.");
        }

        if (await _queries.HasPendingRetryAsync())
        {
            tell("warning: a retry of a failed collection is pending. The next start collects it even if it was paid "
                + "by hand in the meantime, so check 'history' for a double payment then.");
        }
    }
}
