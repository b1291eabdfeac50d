using Blockchain.Client.Application;
using Blockchain.Infrastructure.Http;
using Blockchain.Payments;
using static Blockchain.Client.Api.OwnerRoute;

namespace Blockchain.Client.Api;

/// <summary>Declares the routes that both the client's web server and the account page serve to the owner.</summary>
public static class OwnerRoutes
{
    /// <summary>What <c>POST /transfers</c> takes.</summary>
    public const string Expected = """expected JSON such as {"to": "bob", "amount": "5.00", "memo": "lunch"}""";

    /// <summary>Only a web server has this route, but its last segment must not be taken for an ID.</summary>
    public const string TransferStream = $"{ClientRoutes.Transfers}/stream";

    private const string OneTransfer = $"{ClientRoutes.Transfers}/{IdSegment}";
    private const string TransferTag = "TransferEndpoints";
    private const string OwedTag = "OwedEndpoints";

    public static IReadOnlyList<OwnerRoute> All { get; } = [.. Payments(), .. Lookups(), .. Mandates(), .. Owed()];

    /// <summary>Routes a request without a web server. As there, a literal segment wins over an ID.</summary>
    /// <returns>Null if there is no such route.</returns>
    public static (OwnerRoute Route, string Id)? Find(string method, string path)
    {
        string id = path[(path.LastIndexOf('/') + 1)..];
        if (Declared(method, path) is { HasId: false } literal)
        {
            return (literal, string.Empty);
        }

        return id.Length > 0 && path != TransferStream && Declared(method, path[..^id.Length] + IdSegment) is { } route
            ? (route, id)
            : null;
    }

    private static OwnerRoute? Declared(string method, string path) =>
        All.FirstOrDefault(route => route.Method == method && route.Path == path);

    private static OwnerRoute[] Payments() =>
    [
        Order<PaymentRequest, Payment>(
            ClientRoutes.Transfers, "createTransfer",
            "Pays from the client's account, at most once per idempotency key, and waits for the outcome.",
            OrderHandler.Create(
                ["to", "amount", "memo", "from"], $"'to' and 'amount' are required: {Expected}.",
                static fields =>
                    (fields["to"], fields["amount"]) is ({ } to, { } amount) ? new MoneyOrder(to, amount) : null))
            with { Tags = ["blockchain", TransferTag] },
        Order<WithdrawalRequest, Payment>(
            "/withdrawals", "createWithdrawal", "Takes money out of the ledger.",
            OrderHandler.Create(
                ["amount", "memo", "from"], "'amount' is required.",
                static fields => fields["amount"] is { } amount ? MoneyOrder.Withdrawal(amount) : null)),
        Order<RefundRequest, Payment>(
            "/refunds", "createRefund",
            "Returns a transfer that the account has received or corrects a deposit, wholly or partly.",
            OrderHandler.Create(
                ["original", "amount", "memo", "from"], "'original' is required: a block index or a transfer id.",
                static fields => fields["original"] is { } id ? new RefundOrder(id, fields["amount"]) : null)),
        Order<BatchRequest, PaymentBatch>(
            "/batches", "createBatch", "Pays up to 1,000 transfers atomically: all or none.", BatchEndpoint.PayAsync,
            takesKey: false),
    ];

    private static OwnerRoute[] Lookups() =>
    [
        new("GET", ClientRoutes.Transfers, "findTransferByKey", "The transfer with an idempotency key.",
            static (request, app, _) => TransferHandlers.FindByKeyAsync(request.Parameter("key"), request, app))
        {
            Tags = [TransferTag], Query = ["key"], Response = typeof(Payment), Problems = [400, 404],
        },
        new("GET", $"{ClientRoutes.Transfers}/held", "getHeldTransfers",
            "The stored transfers that are held for review, and are not sent by themselves.",
            static (request, app, _) => TransferHandlers.HeldAsync(app, request.Aborted))
        {
            Tags = [TransferTag], Response = typeof(PaymentPage), Problems = [400, 503],
        },
        new("GET", OneTransfer, "getTransfer", "A transfer and its status.",
            static (request, app, id) => TransferHandlers.FindAsync(id, request, app))
        {
            Tags = [TransferTag], Response = typeof(Payment), Problems = [400, 404],
        },
        new("DELETE", OneTransfer, "cancelTransfer",
            "Cancels a held transfer, or a pending one that has not been sent to the bank.",
            static (request, app, id) => TransferHandlers.CancelAsync(id, request, app))
        {
            Tags = [TransferTag], Response = typeof(Payment), Problems = [400, 404, 409],
        },
        new("GET", "/statement", "getStatement", "An account's statement for a period, as json, text, csv or hledger.",
            static (request, app, _) => AccountHandlers.StatementAsync(request, app))
        {
            Tags = ["AccountEndpoints"], Query = ["account", "from", "to", "format", "tz"],
            Response = typeof(Statement), OtherFormats = ["text/plain", "text/csv"], Problems = [400, 404],
        },
    ];

    private static OwnerRoute[] Mandates() =>
    [
        new("GET", "/mandate", "getMandate", "An account's guardians, allowances and open approvals.",
            static (request, app, _) => AccountHandlers.MandateAsync(request, app))
        {
            Tags = ["MandateEndpoints"], Query = ["account"], Response = typeof(AccountMandate), Problems = [404],
        },
        Order<AllowanceRequest, Payment>(
            "/allowances", "setAllowance", "Lets another account collect up to an amount in total.",
            OrderHandler.Create(
                ["collector", "amount"], "'collector' and 'amount' are required.",
                static fields => (fields["collector"], fields["amount"]) is ({ } collector, { } amount)
                    ? new SettingOrder.Allow(collector, amount)
                    : null)),
        Order<GuardiansRequest, Payment>(
            "/guardians", "setGuardians", "Names the accounts that may approve a new key or a correction.",
            OrderHandler.Create(
                ["threshold", "guardians"], "'threshold' and the array 'guardians' are required.",
                static fields => (fields["threshold"], fields.Guardians) is ({ } threshold, { } names)
                    ? new SettingOrder.Guardians(threshold, names)
                    : null)),
        Order<DisplayNameRequest, Payment>(
            "/display-name", "setDisplayName", "Sets the name that is shown beside the account name.",
            OrderHandler.Create(
                ["text"], "'text' is required. An empty one removes the name.",
                static fields => fields["text"] is { } text ? new SettingOrder.DisplayName(text) : null)),
        Order<KeyApprovalRequest, Payment>(
            "/approvals/key", "approveKey", "Approves a new key for an account, as its guardian.",
            OrderHandler.Create(
                ["account", "publickey"], "'account' and 'publicKey' are required.",
                static fields => (fields["account"], fields["publickey"]) is ({ } account, { } key)
                    ? new SettingOrder.ApproveKey(account, key)
                    : null)),
        Order<CorrectionApprovalRequest, Payment>(
            "/approvals/correction", "approveCorrection", "Approves the correction of a deposit, as a guardian.",
            OrderHandler.Create(
                ["original", "amount"], "'original' is required: the block index or id of a deposit.",
                static fields =>
                    fields["original"] is { } id ? new SettingOrder.ApproveCorrection(id, fields["amount"]) : null)),
        Order<CollectionRequest, Payment>(
            "/collections", "createCollection", "Takes money from an account, within its allowance.",
            OrderHandler.Create(
                ["payer", "amount", "memo", "strict"], "'payer' and 'amount' are required.",
                static fields => (fields["payer"], fields["amount"]) is ({ } payer, { } amount)
                    ? MoneyOrder.Collection(payer, amount)
                    : null)),
        Order<CollectionListRequest, PaymentBatch>(
            "/collections/list", "collectList", "Collects what it can of up to 1,000 rows.",
            BatchEndpoint.CollectAsync, takesKey: false),
    ];

    private static OwnerRoute[] Owed() =>
    [
        new("GET", "/owed", "getOwed", "The unpaid collections by and from this account.",
            static (request, app, _) => OwedHandlers.ReadAsync(request, app))
        {
            Tags = [OwedTag], Response = typeof(OwedAnswer),
        },
        new("DELETE", "/owed/notices", "dismissOwedNotices",
            "Ends the current notices about collections from this account.",
            static (request, app, _) => OwedHandlers.DismissAsync(request, app))
        {
            Tags = [OwedTag],
        },
        Order<OwedRequest, OwedAnswer>(
            "/owed/forgive", "forgiveOwed", "Gives up an unpaid collection, for good.",
            static (request, app) => OwedHandlers.EndAsync(request, app, isPaid: false), takesKey: false),
        Order<OwedRequest, OwedAnswer>(
            "/owed/paid", "markOwedPaid", "Ends an unpaid collection that was paid in another way.",
            static (request, app) => OwedHandlers.EndAsync(request, app, isPaid: true), takesKey: false),
        Order<ClaimPaymentRequest, Payment>(
            "/owed/pay", "payOwed", "Pays what another account has failed to collect from this one.",
            OrderHandler.Create(
                ["collector", "row", "amount", "strict"], "'collector' and 'row' are required.",
                static fields => (fields["collector"], fields["row"]) is ({ } collector, { } row)
                    ? new ClaimOrder.Pay(collector, row, fields["amount"])
                    : null)) with { Tags = [OwedTag] },
        Order<OwedRequest, PaymentBatch>(
            "/owed/collect", "collectOwed", "Retries the unpaid collections, or one even if it is held.",
            OwedHandlers.CollectAsync, takesKey: false),
    ];
}
