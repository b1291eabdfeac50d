namespace Blockchain.Client.Service;

/// <summary>One command of a script. Dispose it once its reply has been passed on, or cannot be. An order that it has
/// not reported by then is one of <see cref="UntoldPayments.Unreported"/>.</summary>
public sealed class ScriptCall : IDisposable
{
    private volatile bool _hasEnded;

    public static ScriptCall Ended { get; } = new() { _hasEnded = true };

    public bool HasEnded => _hasEnded;

    public void Dispose() => _hasEnded = true;
}
