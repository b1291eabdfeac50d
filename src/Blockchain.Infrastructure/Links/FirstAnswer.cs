namespace Blockchain.Infrastructure.Links;

/// <summary>One of several places that may answer.</summary>
public static class FirstAnswer
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);

    /// <summary>Dials all at once and takes the first that succeeds: one that hangs, or whose machine is gone, holds up
    /// nobody. While one hangs, those that refuse are dialled again: they may be about to take its place.</summary>
    /// <param name="dial">Dials one, until it is cancelled.</param>
    /// <returns>The place and what was made there. When none succeeds, the last failure is thrown.</returns>
    public static async Task<(TPlace Place, TLink Link)> TakeAsync<TPlace, TLink>(
        IEnumerable<TPlace> places, Func<TPlace, CancellationToken, Task<TLink>> dial, CancellationToken cancellation)
        where TLink : IDisposable
    {
        using CancellationTokenSource found = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        Dictionary<Task<TLink>, TPlace> dials = places.ToDictionary(place => dial(place, found.Token));
        HashSet<Task<TLink>> hanging = [.. dials.Keys];
        while (true)
        {
            Task<TLink> first = await Task.WhenAny(dials.Keys).ConfigureAwait(false);
            dials.Remove(first, out TPlace? place);
            hanging.Remove(first);
            if (first.IsCompletedSuccessfully)
            {
                await found.CancelAsync().ConfigureAwait(false);
                Drop(dials.Keys);
            }
            else if (hanging.Count > 0 && !cancellation.IsCancellationRequested)
            {
                dials.Add(AgainAsync(place!), place!);
            }

            if (first.IsCompletedSuccessfully || dials.Count == 0)
            {
                return (place!, await first.ConfigureAwait(false));
            }
        }

        async Task<TLink> AgainAsync(TPlace place)
        {
            await Task.Delay(Pause, found.Token).ConfigureAwait(false);
            return await dial(place, found.Token).ConfigureAwait(false);
        }
    }

    private static void Drop<TLink>(IEnumerable<Task<TLink>> late)
        where TLink : IDisposable
    {
        foreach (Task<TLink> one in late)
        {
            _ = one.ContinueWith(
                static async dial => (await dial).Dispose(), CancellationToken.None,
                TaskContinuationOptions.OnlyOnRanToCompletion, TaskScheduler.Default);
        }
    }
}
