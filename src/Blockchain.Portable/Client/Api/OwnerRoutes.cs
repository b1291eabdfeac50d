using Blockchain.Client.Application;
using Blockchain.Host.Http;

namespace Blockchain.Client.Api;

internal delegate Task<ApiResponse> OwnerHandler(ApiRequest request, ClientApplication app);

/// <summary>The owner's routes that work without a web server.</summary>
internal static class OwnerRoutes
{
    /// <summary>What <c>POST /transfers</c> takes.</summary>
    public const string Expected = """expected JSON such as {"to": "bob", "amount": "5.00", "memo": "lunch"}""";

    private static readonly Dictionary<string, OwnerHandler> Orders = new()
    {
        [ClientRoutes.Transfers] = OrderHandler.Create(
            ["to", "amount", "memo", "from"], $"'to' and 'amount' are required: {Expected}.",
            static fields =>
                (fields["to"], fields["amount"]) is ({ } to, { } amount) ? new MoneyOrder(to, amount) : null,
            ignoresUnknown: true),
        ["/withdrawals"] = OrderHandler.Create(
            ["amount", "memo", "from"], "'amount' is required.",
            static fields => fields["amount"] is { } amount ? MoneyOrder.Withdrawal(amount) : null),
        ["/refunds"] = OrderHandler.Create(
            ["original", "amount", "memo", "from"], "'original' is required: a block index or a transfer id.",
            static fields => fields["original"] is { } original ? new RefundOrder(original, fields["amount"]) : null),
        ["/batches"] = BatchEndpoint.PayAsync,
        ["/allowances"] = OrderHandler.Create(
            ["collector", "amount"], "'collector' and 'amount' are required.",
            static fields => (fields["collector"], fields["amount"]) is ({ } collector, { } amount)
                ? new SettingOrder.Allow(collector, amount)
                : null),
        ["/guardians"] = OrderHandler.Create(
            ["threshold", "guardians"], "'threshold' and the array 'guardians' are required.",
            static fields => (fields["threshold"], fields.Guardians) is ({ } threshold, { } names)
                ? new SettingOrder.Guardians(threshold, names)
                : null),
        ["/display-name"] = OrderHandler.Create(
            ["text"], "'text' is required. An empty one removes the name.",
            static fields => fields["text"] is { } text ? new SettingOrder.DisplayName(text) : null),
        ["/approvals/key"] = OrderHandler.Create(
            ["account", "publickey"], "'account' and 'publicKey' are required.",
            static fields => (fields["account"], fields["publickey"]) is ({ } account, { } key)
                ? new SettingOrder.ApproveKey(account, key)
                : null),
        ["/approvals/correction"] = OrderHandler.Create(
            ["original", "amount"], "'original' is required: the block index or id of a deposit.",
            static fields =>
                fields["original"] is { } id ? new SettingOrder.ApproveCorrection(id, fields["amount"]) : null),
        ["/collections"] = OrderHandler.Create(
            ["payer", "amount", "memo"], "'payer' and 'amount' are required.",
            static fields => (fields["payer"], fields["amount"]) is ({ } payer, { } amount)
                ? MoneyOrder.Collection(payer, amount)
                : null),
        ["/collections/list"] = BatchEndpoint.CollectAsync,
        ["/owed/forgive"] = OwedHandlers.ForgiveAsync,
        ["/owed/collect"] = OwedHandlers.CollectAsync,
    };

    public static Task<ApiResponse> PostAsync(string route, ApiRequest request, ClientApplication app) =>
        request.IsJson ? Orders[route](request, app) : Task.FromResult(ApiResponse.NotJson());

    /// <returns>Null if there is no such route.</returns>
    public static OwnerHandler? Find(string method, string path) => (method, path.Split('/')[1..]) switch
    {
        ("POST", _) when Orders.ContainsKey(path) => (request, app) => PostAsync(path, request, app),
        ("GET", ["transfers"]) =>
            (request, app) => TransferHandlers.FindByKeyAsync(request.Parameter("key"), request, app),
        ("GET", ["transfers", "held"]) => (request, app) => TransferHandlers.HeldAsync(app, request.Aborted),
        ("GET", ["transfers", not ("" or "stream") and var id]) =>
            (request, app) => TransferHandlers.FindAsync(id, app, request.Aborted),
        ("DELETE", ["transfers", var id]) => (_, app) => TransferHandlers.CancelAsync(id, app),
        ("GET", ["mandate"]) =>
            (request, app) => AccountHandlers.MandateAsync(request.Parameter("account"), app, request.Aborted),
        ("GET", ["statement"]) => AccountHandlers.StatementAsync,
        ("GET", ["owed"]) => (request, app) => OwedHandlers.ReadAsync(app, request.Aborted),
        ("DELETE", ["owed", "notices"]) => (_, app) => OwedHandlers.DismissAsync(app),
        _ => null,
    };
}
