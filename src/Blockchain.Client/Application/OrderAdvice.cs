using Blockchain.Infrastructure.Files;

namespace Blockchain.Client.Application;

/// <summary>What is safe after a client's order has failed without a definite result.</summary>
public static class OrderAdvice
{
    public const string Single =
        $"If it had an idempotency key, repeat it with that key. Otherwise, {StorageAdvice.CheckBeforeRepeating}";

    public const string List = "Repeat it unchanged to finish it; nothing is paid twice.";
}
