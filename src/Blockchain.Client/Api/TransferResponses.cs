using System.Text.RegularExpressions;
using Blockchain.Client.Application;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Http;
using Blockchain.Payments;

namespace Blockchain.Client.Api;

/// <summary>Renders the results of transfer operations for HTTP.</summary>
public static partial class TransferResponses
{
    public static readonly string[] Statuses =
        ["SUCCESS", "ABORT", "PENDING", "READY", "CANCELLED", "HELD", "FORGIVEN"];

    public static Payment ToPayment(this TransferResult result)
    {
        Payment payment = result switch
        {
            TransferResult.Settled settled => Of(settled.Event.Block, settled.Event.Index),
            TransferResult.Recorded recorded => Of(recorded.Block, recorded.Index),
            TransferResult.Pending pending => Of(pending.Transfer, "PENDING") with { WaitingFor = pending.WaitingFor },
            TransferResult.Held { Stored: var stored } =>
                Of(stored.Transfer, stored.IsHeld ? "HELD" : "PENDING") with { Note = stored.Explanation },
            TransferResult.Cancelled cancelled => Of(cancelled.Transfer, "CANCELLED"),
            TransferResult.Preview { Outcome: Outcome.Success } preview => Of(preview.Transfer, "READY"),
            TransferResult.Preview preview => Of(preview.Transfer, "ABORT") with { Reason = preview.Outcome.Reason() },
            TransferResult.Unrecorded ended => Of(ended.Transfer, "ABORT") with { Reason = ended.Outcome.Reason() },
            _ => throw new ArgumentOutOfRangeException(nameof(result)),
        };
        return payment with
        {
            Replayed = result.IsReplay,
            Warnings = result.Warnings is [] ? null : result.Warnings,
            Note = result.Note ?? payment.Note,
        };
    }

    /// <summary>The error response to a request that pays; null if the result is to be sent as a payment.</summary>
    public static ApiResponse? ToProblem(this TransferResult result, ApiRequest request) => result switch
    {
        TransferResult.Rejected rejected => rejected.Reason.ToProblem(),

        // A retry layer may take 409 for "still running" and repeat the request, which would pay after all.
        TransferResult.Cancelled when !CancelledAsResult().IsMatch(request.Header("Prefer")) =>
            Rejection.Of(SubmitFault.Cancelled).ToProblem(),
        _ => null,
    };

    public static ApiResponse ToProblem(this Rejection rejection) =>
        ProblemOf(rejection).With(rejection.Summary, rejection.Advice);

    private static ApiResponse ProblemOf(Rejection rejection) => rejection.Code switch
    {
        RejectionCode.Invalid => ApiResponse.BadRequest(rejection.Message),
        RejectionCode.Unreachable or RejectionCode.Stopping => ApiResponse.Unavailable(rejection.Message),
        RejectionCode.UpgradeRequired =>
            ApiResponse.Problem(409, rejection.Kind, "The ledger needs an upgrade", rejection.Message),
        RejectionCode.TooLate or RejectionCode.Cancelled =>
            ApiResponse.Problem(409, rejection.Kind, "The transfer has changed state", rejection.Message),
        _ => ApiResponse.Problem(422, rejection.Kind, "The transfer was refused", rejection.Message),
    };

    private static Payment Of(Block block, long index)
    {
        (Transfer transfer, Outcome outcome) = block.Movement!.Value;
        return Of(transfer, outcome.Status()) with
        {
            Reason = outcome.Reason(),
            Block = index,
            Booked = block.BookedMs is { } booked ? BlockJson.FormatTime(booked) : null,
        };
    }

    public static Payment Of(Transfer transfer, string status) => new(
        transfer.Id == default ? string.Empty : transfer.Id.ToString(), status, null, transfer.From, transfer.To,
        transfer.Amount.ToString(), transfer.Memo, transfer.PaymentKey.Length == 0 ? null : transfer.PaymentKey, null)
    {
        Kind = transfer.Operation == "TRANSFER" ? null : transfer.Operation,
        RefundOf = transfer.RefundOf?.ToString(),
        Batch = (transfer.Terms as TransferTerms.Atomic)?.Batch.ToString(),
    };

    [GeneratedRegex(@"\bcancell?ed\s*=\s*""?200\b", RegexOptions.IgnoreCase)]
    private static partial Regex CancelledAsResult();
}
