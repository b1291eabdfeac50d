using Blockchain.Bank;
using Blockchain.Client.AccountPage;
using Blockchain.Client.Hosting;
using Blockchain.Core.Ledger;
using Blockchain.Payments;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Client.AccountPage;

/// <summary>maria's account on a phone and a tablet, and omar, who can keep her payments waiting.</summary>
internal sealed class Household(Site site) : IAsyncDisposable
{
    public const int Maria = 2;

    private ClientHost? _blocker;

    public Site Site => site;

    public PageDevice Phone { get; } = new("phone");

    public PageDevice Tablet { get; } = new("tablet");

    /// <summary>The recovery text of the account's current key.</summary>
    public string Text { get; private set; } = null!;

    /// <summary>Both devices have the account, and are closed.</summary>
    public static async Task<Household> StartAsync(Action<BankOptions>? configure = null)
    {
        Household home = new(await Site.StartAsync(configure));
        await Site.QuitAsync(await home.Site.MemberAsync("omar"));
        home.Phone.Launch();
        await home.Phone.CallAsync("POST /page/join", new { invitation = $"{home.Site.Invitation}", name = "maria" });
        await home.Phone.RestAsync();
        await home.SaveTextAsync(home.Phone);
        await home.Phone.CloseAsync();
        home.Tablet.Launch();
        await home.RestoreAsync(home.Tablet);
        await home.Tablet.CloseAsync();
        return home;
    }

    /// <returns>The ID of the transfer, which is stored by then.</returns>
    public static async Task<string> PayAsync(PageDevice device, string memo)
    {
        object order = new { to = "omar", amount = "0.10", memo, key = memo };
        return ((Payment)(await device.CallAsync("POST /transfers", order))!).Id;
    }

    /// <summary>Opens the account on one device, and closes the other first.</summary>
    public async Task<PageState> VisitAsync(PageDevice device)
    {
        await Phone.CloseAsync();
        await Tablet.CloseAsync();
        device.Launch();
        await device.CallAsync("POST /page/open", new { name = "maria" });
        return await device.RestAsync();
    }

    public async Task<PageState> RestoreAsync(PageDevice device)
    {
        await device.CallAsync("POST /page/close");
        await device.CallAsync("POST /page/restore-text", new { text = Text, invitation = $"{site.Invitation}" });
        return await device.RestAsync();
    }

    public async Task ReplaceKeyAsync(PageDevice device)
    {
        await device.CallAsync($"POST /page/new-key?publicKey={(await device.RestAsync()).Running!.PublicKey}");
        await device.RestAsync();
        await SaveTextAsync(device);
    }

    /// <summary>omar's client is in the lock group, and from now on answers no request.</summary>
    public async Task BlockAsync()
    {
        _blocker = await site.MemberAsync("omar");
        await _blocker.ScriptAsync("delay 60s");
    }

    public async Task UnblockAsync()
    {
        await Site.QuitAsync(_blocker!);
        _blocker = null;
    }

    /// <summary>Leaves a payment pending on a device, which is closed afterward.</summary>
    public async Task<string> StrandAsync(PageDevice device, string memo)
    {
        await VisitAsync(device);
        await BlockAsync();
        string id = await PayAsync(device, memo);
        await device.CloseAsync();
        await UnblockAsync();
        return id;
    }

    /// <summary>The memos of maria's payments, in the ledger's order.</summary>
    public Task<string[]> PaidAsync() => site.Bank.Service.ReadAsync(
        bank => bank.Ledger.Find(Maria)!.KeyedTransfers.Where(each => IsPaid(bank.Ledger, each))
            .Select(each => each.Memo).ToArray(),
        default);

    public async ValueTask DisposeAsync()
    {
        await Phone.DisposeAsync();
        await Tablet.DisposeAsync();
        await site.DisposeAsync();
    }

    private static bool IsPaid(LedgerState ledger, Transfer transfer) =>
        ledger.TryFind(transfer.Id, out _, out Outcome outcome) && outcome == Outcome.Success;

    private async Task SaveTextAsync(PageDevice device) =>
        Text = (string)(await device.CallAsync("GET /page/export?kind=text"))!;
}
