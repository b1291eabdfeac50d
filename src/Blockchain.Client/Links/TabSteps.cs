namespace Blockchain.Client.Links;

/// <summary>A tab has one thread, so it verifies a page in steps, and answers the member between them.</summary>
internal static class TabSteps
{
    /// <summary>About 100 ms of work.</summary>
    public const int Blocks = 256;

    /// <summary>Returns to the browser's event loop, which <see cref="Task.Yield"/> does not do.</summary>
    public static Task YieldAsync() => OperatingSystem.IsBrowser() ? Task.Delay(1) : Task.CompletedTask;
}
