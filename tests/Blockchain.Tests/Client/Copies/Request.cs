using System.Text;
using System.Text.Json;
using Blockchain.Browser;
using Blockchain.Client.AccountPage;
using Blockchain.Client.Api;
using Blockchain.Client.Application;
using Blockchain.Client.Prompt;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Tests.Client.Copies;

internal enum Adapter
{
    Prompt,

    /// <summary>Forwarded scripts take the same steps.</summary>
    Script,
    Http,
}

/// <summary>Something that the club asks of its client.</summary>
/// <param name="Text">A command, or a method, a URL and a body with single quotes.</param>
internal sealed record Request(Adapter Adapter, string Text)
{
    private const string DuesFile = "from,amount,key\nann,2.00,ann-may\nbob,2.00,bob-may\n";
    private const string BillsFile = "to,amount,key\ncy,1.00,17\nann,0.50,prize\n";
    private const string AnnsDues = "'payer':'ann','amount':'2','key':'ann-may'";

    private static readonly string PublicKey = $"{KeyPair.Create().PublicKey}";

    private static readonly string[] Commands =
    [
        "balance", "balance all", "balance --at 2100", "balance all --at 2100", "all", "chain 999", "block 3",
        "history", "statement", "mandate", "owed", "owed forgive ann-may", "owed dismiss", "verify", "queue", "why",
        "clock", "peers", "delay club 1s", "trace", "log", "help", "clear", "exit", "cancel big", "t cy 1",
        "t cy 11 --key big", "t cy 12 --dry-run", "withdraw 1", $"refund {ClubRun.Gift} 1", "allow ann 1",
        "guardians 1 ann", "display-name Club", "approve correction 3", "pay bills.csv", "pay bills.csv --atomic",
        "pay bills.csv --dry-run", "collect ann 1", "collect bob 1 --key new",
        $"send {ClubRun.Gift}", "collect ann 2 --key ann-may --allow-similar",
        .. from what in new[] { "ann 2 --key ann-may", "dues.csv", "--owed", "--owed bob-may" }
           from option in new[] { "", " --dry-run" }
           select $"collect {what}{option}",
    ];

    private static readonly string[] Calls =
    [
        "GET /owed", "GET /mandate", "GET /statement", "GET /statement?format=csv", "GET /history",
        "GET /transfers?key=big", "GET /transfers?key=0017", $"GET /transfers/{ClubRun.Gift}", "GET /transfers/held",
        $"DELETE /transfers/{ClubRun.Gift}", "DELETE /owed/notices", "POST /owed/forgive {'row':'ann-may'}",
        "POST /owed/paid {'row':'ann-may'}", "POST /owed/pay {'collector':'cy','row':'none'}",
        "POST /transfers {'to':'cy','amount':'11','key':'big'}", "POST /withdrawals {'amount':'1','key':'out'}",
        "POST /transfers {'to':'cy','amount':'12','dryRun':true}",
        $"POST /refunds {{'original':'{ClubRun.Gift}','amount':'1','key':'back'}}",
        "POST /batches {'transfers':[{'to':'cy','amount':'1','key':'0017'},{'to':'ann','amount':'1','key':'prize'}]}",
        "POST /allowances {'collector':'ann','amount':'1'}", "POST /guardians {'threshold':1,'guardians':['ann']}",
        "POST /display-name {'text':'Club'}", $"POST /approvals/key {{'account':'ann','publicKey':'{PublicKey}'}}",
        "POST /approvals/correction {'original':3}", $"POST /collections {{{AnnsDues},'strict':false}}",
        $"POST /collections {{{AnnsDues}}}", $"POST /collections/list {{'transfers':[{{{AnnsDues}}}]}}",
        "POST /owed/collect {'strict':false}", "POST /owed/collect {}", "POST /owed/collect {'row':'bob-may'}",
        "POST /owed/collect {'dryRun':true}", "POST /page/lists?collect=true&allowSimilar=false dues.csv",
        "POST /page/lists?collect=true&allowSimilar=false&reviewed=4 dues.csv",
        "POST /page/lists?collect=false&allowSimilar=false&reviewed=4 bills.csv",
    ];

    public static Request[] All { get; } =
    [
        .. Commands.Select(text => new Request(Adapter.Prompt, text)),
        .. Commands.Select(text => new Request(Adapter.Script, text)),
        .. Calls.Select(text => new Request(Adapter.Http, text)),
    ];

    public bool IsFile => Has(".csv");

    public bool IsList => Has(".csv", "--owed", "/owed/collect", "'transfers'");

    public bool IsStrict => Has("collect") && !Overrides && !Has("'strict':false", "--allow-similar");

    public bool Overrides => Has("--owed bob", "'row'");

    public Command? Command => Adapter == Adapter.Http ? null : CommandParser.Parse(Text).Single().Command;

    public (OwnerRoute Route, string Id)? Route => OwnerRoutes.Find(Text.Split(' ')[0], Url[0]);

    private string[] Url => Text.Split(' ')[1].Split('?', '&', '=');

    private byte[] Content => Encoding.UTF8.GetBytes(
        IsFile ? File : Text.Split(' ').ElementAtOrDefault(2)?.Replace('\'', '"') ?? "");

    private string File => Has("dues") ? DuesFile : BillsFile;

    public override string ToString() => $"{Adapter} {Text}";

    public async Task<Answer> SendAsync(ClientApplication app)
    {
        try
        {
            return await (Adapter == Adapter.Http ? CallAsync(app) : TypeAsync(app));
        }
        catch (OperationCanceledException stopped)
        {
            return new Answer(IsError: true, stopped.Message, "");
        }
    }

    private bool Has(params string[] words) => words.Any(Text.Contains);

    private async Task<Answer> TypeAsync(ClientApplication app)
    {
        List<string> notices = [];
        Command command = Command is PayList pay ? pay with { Content = Content } : Command!;
        CommandRunner runner = new(app, notices.Add, columns: Adapter == Adapter.Prompt ? () => 80 : null);
        Reply? reply = null;
        if (Adapter == Adapter.Prompt)
        {
            await runner.RefreshAsync(command, default);
        }
        else
        {
            reply = await runner.WaitForMembershipAsync(command, default);
        }

        reply ??= await runner.RunAsync(command, default);

        // A person reads the warnings, and a program the JSON.
        return new(reply.IsError, reply.JsonText, Adapter == Adapter.Prompt ? string.Concat(notices) : reply.JsonText);
    }

    private async Task<Answer> CallAsync(ClientApplication app)
    {
        TabRequest request = new(Url[1..], ["Content-Type", "application/json"], Content);
        ApiResponse response = await (Url[0] switch
        {
            "/page/lists" => ListEndpoint.RunAsync(request, app),
            "/history" => AccountHandlers.HistoryAsync(0, 100, request, app),
            _ => Route!.Value.Route.Handle(request, app, Route.Value.Id),
        });
        response.Status.Should().NotBe(400, $"{response.Body}");
        string body = response.Body as string ?? JsonSerializer.Serialize(response.Body, JsonSerializerOptions.Web);

        // That a transfer does not exist is an answer, not a refusal.
        return new(response.Status > 404, body, Has("=csv") ? string.Concat(response.Headers) : body);
    }
}
