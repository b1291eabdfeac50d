using Blockchain.Host.Files;

namespace Blockchain.Client.Application;

/// <summary>Whether one command or request has handed an order to the client. That alone decides what its failure says,
/// whatever the cause: from then on the order may be paid, even after a restart.</summary>
internal sealed class Submission
{
    public const string NothingSent = "This attempt sent nothing.";

    private const string Unknown =
        "The outcome is unknown: the order may have been accepted, and may still be paid. If it had an idempotency "
            + $"key, repeat it with that key. Otherwise, {StorageAdvice.CheckBeforeRepeating}";

    private volatile bool _isHandedOver;

    public bool IsHandedOver => _isHandedOver;

    public string Outcome => IsHandedOver ? Unknown : NothingSent;

    /// <summary>Call it before an order can reach the event loop.</summary>
    public void HandOver() => _isHandedOver = true;
}
