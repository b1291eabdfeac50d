using Blockchain.Core.Bytes;
using Blockchain.Core.Messages;

namespace Blockchain.Infrastructure.Http;

/// <summary>A signed key change, which a client repeats in case a restore has lost it.</summary>
/// <param name="From">The key that signed it.</param>
/// <param name="To">The change, as it was first posted.</param>
public sealed record KeyHandoverDto(string From, NewKeyBody To)
{
    public static KeyHandoverDto Of(KeyHandover handover) => new(
        $"{handover.From}",
        new NewKeyBody(handover.To.Account, $"{handover.To.PublicKey}", $"{handover.To.Signature}"));

    /// <exception cref="FormatFaultException">There are too many, or one is malformed.</exception>
    public static KeyHandover[] Read(KeyHandoverDto[]? list, int limit)
    {
        if (list is null)
        {
            return [];
        }

        return list.Length <= limit && list.All(each => each?.To is not null)
            ? [.. list.Select(each => new KeyHandover(Parse.Key(each.From, "keyHandovers.from"), each.To.ToKey()))]
            : throw Parse.Fault("keyHandovers");
    }
}
