using Blockchain.Infrastructure.Http;
using Blockchain.Payments;

namespace Blockchain.Client.Application;

/// <summary>Sets <c>localCopy</c> and <c>incomplete</c> in the JSON answers that have them.</summary>
internal static class CopyMark
{
    public static T Mark<T>(this CopyState copy, T answer)
        where T : class => copy.IsCurrent ? answer : (T)Marked(answer, copy.IsPartial);

    private static object Marked(object answer, bool isPartial) => answer switch
    {
        CopyAnswer own => own with { LocalCopy = true, Incomplete = isPartial },

        // The package's types have no common base.
        Payment payment => payment with { LocalCopy = true, Incomplete = isPartial },
        PaymentPage page => page with { LocalCopy = true, Incomplete = isPartial },
        AccountMandate mandate => mandate with { LocalCopy = true, Incomplete = isPartial },
        PaymentBatch batch => batch with
        {
            LocalCopy = true,
            Incomplete = isPartial,
            Transfers = [.. batch.Transfers.Select(row => HasJustSettled(row) ? row : (Payment)Marked(row, isPartial))],
        },
        _ => answer,
    };

    private static bool HasJustSettled(Payment row) => row is { Block: not null, Replayed: false };
}
