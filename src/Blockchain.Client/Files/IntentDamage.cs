using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Client.Files;

/// <summary>Says what is lost with a damaged intent log.</summary>
internal static class IntentDamage
{
    private const int MaxListed = 20;

    /// <param name="readable">The open transfers in its intact records.</param>
    public static IntegrityException Explain(string path, IReadOnlyList<Transfer> readable, LedgerState? ledger)
    {
        Wording names = ledger is null ? Wording.Numbers : Wording.With(ledger);
        Transfer[] pending = [.. readable.Where(each => ledger?.TryFind(each.Id, out _, out _) != true)];
        string others = pending is []
            ? "no other"
            : $"{pending.Length} more: {string.Join("; ", pending.Take(MaxListed).Select(Describe))}";
        return new IntegrityException(
            -1,
            $"{path} was changed, and a part of it cannot be read. {StorageAdvice.MoveFile}. That gives up any pending "
                + $"transfer in the damaged part, and {others}{(pending.Length > MaxListed ? "; and so on" : "")}. The "
                + $"bank may have received some. For those that are still due, {StorageAdvice.CheckBeforeRepeating}");

        string Describe(Transfer transfer) =>
            names.Of(transfer) + (transfer.PaymentKey is "" ? "" : $", key {Wording.Plain(transfer.PaymentKey)}");
    }
}
