using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Client.Application;

/// <summary>Finds the orders that a command may be repeating because their result never reached their caller. Two
/// orders that both have a key are told apart by that.</summary>
internal static class UnreportedTwins
{
    /// <summary>Completes the check of a command. On the event loop only.</summary>
    public static OrderCheck Review(OrderCheck check, bool isStrict, ClientProcess process, IClientSession session)
    {
        if (check is not { Key.State: KeyState.New, Rejection: null } || session.Payments is not { } payments)
        {
            return check;
        }

        Transfer[] twins =
        [
            .. payments.Unreported.Where(each => IsTwin(each, check.Transfer) && MayBePaid(each.Id, process)
                && !session.IsCopied(each.Id)),
        ];
        if (isStrict)
        {
            return twins is [var twin, ..] ? check with { Rejection = Refuse(twin, process) } : check;
        }

        return check with
        {
            AcceptedTwins = [.. twins.Select(each => each.Id).Where(id => process.Ledger.TryFind(id, out _, out _))],
        };
    }

    private static bool IsTwin(Transfer earlier, Transfer order) => (earlier.PaymentKey is "" || order.PaymentKey is "")
        && (earlier.From, earlier.To, earlier.Amount, earlier.Memo, earlier.Terms)
            == (order.From, order.To, order.Amount, order.Memo, order.Terms);

    private static bool MayBePaid(TransferId id, ClientProcess process) =>
        process.Ledger.TryFind(id, out _, out Outcome outcome)
            ? outcome == Outcome.Success
            : process.HoldOf(id) != HoldState.OtherHistory;

    private static Rejection Refuse(Transfer twin, ClientProcess process)
    {
        string state = process.Ledger.TryFind(twin.Id, out long block, out _) ? $"was paid in block {block}"
            : process.HoldOf(twin.Id) == HoldState.PaidElsewhere ? "is held until you send or cancel it"
            : "is still pending";
        return new Rejection(
            RejectionCode.Unreported,
            $"this may repeat an equal order whose result was never reported. That one, {twin.Id}, {state}. If you "
                + "meant the same payment, do not enter it again.");
    }
}
