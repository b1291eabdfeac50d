using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Model;

internal enum Route
{
    Prompt,
    Script,
    Http,
    Csv,
    AtomicCsv,
    HttpBatch,
    Admin,
}

/// <summary>Submits orders by each route, and reduces the answers to outcomes.</summary>
internal sealed class Teller(Deployment deployment)
{
    public static bool TakesLists(Route route) => route is Route.Csv or Route.AtomicCsv or Route.HttpBatch;

    public async Task<Outcome[]> SubmitAsync(Route route, params Order[] orders)
    {
        Order order = orders[0];
        return route switch
        {
            Route.Prompt => [await TypeAsync(order)],
            Route.Script => Read(await ScriptAsync(order.From, Command(order))),
            Route.Http => Read(await PostAsync(order)),
            Route.Csv => Read(await ScriptAsync(order.From, $"pay '{WriteList(orders)}'")),
            Route.AtomicCsv => Read(await ScriptAsync(order.From, $"pay '{WriteList(orders)}' --atomic")),
            Route.HttpBatch => Read(
                await deployment.PostAsync(order.From, "/batches", new { transfers = orders.Select(Body) })),
            _ => Read(await RunAsync("admin", "deposit", order.To, order.AmountText, "--key", order.Key)),
        };
    }

    public Task<JsonNode> PostAsync(Order order, int waitSeconds = 30) => deployment.PostAsync(
        order.From, order.To == Books.Outside ? "/withdrawals" : "/transfers", Body(order), waitSeconds);

    private static object Body(Order order) => order.To == Books.Outside
        ? new { amount = order.AmountText, key = order.Key }
        : new { to = order.To, amount = order.AmountText, key = order.Key };

    private static string Command(Order order) =>
        $"{(order.To == Books.Outside ? "withdraw" : $"t {order.To}")} {order.AmountText} --key {order.Key}";

    private static Outcome[] Read(JsonNode answer)
    {
        JsonNode?[] rows = (answer["payments"] ?? answer["transfers"]) is JsonArray list ? [.. list] : [answer];
        return [.. rows.Select(row => ReadRow(row!) ?? throw new InvalidDataException($"Unexpected answer: {answer}"))];
    }

    private static Outcome? ReadRow(JsonNode row) =>
        row["detail"] is { } detail ? ReadRefusal($"{detail}")
        : row["changed"] is { } changed ? ((bool)changed ? Outcome.Paid : Outcome.Replayed)
        : $"{row["status"]} {row["reason"]}".Trim() switch
        {
            "SUCCESS" => (bool?)row["replayed"] == true ? Outcome.Replayed : Outcome.Paid,
            "PAID_BEFORE" => Outcome.Replayed,
            "ABORT INSUFFICIENT_FUNDS" => Outcome.NoFunds,
            _ => null,
        };

    private static Outcome? ReadRefusal(string text) =>
        text.Contains("belongs to another") ? Outcome.KeyInUse
        : text.Contains("there is no account named") || text.Contains("there is no client") ? Outcome.UnknownAccount
        : Regex.IsMatch(text, @"needs (\d|more than)") ? Outcome.NoFunds
        : null;

    // The prompt also announces what other routes have paid, possibly late. Their blocks are older than firstBlock.
    private static Outcome? ReadScreen(string text, long firstBlock) => ReadRefusal(text)
        ?? (text.Contains("paid before") ? (Outcome?)Outcome.Replayed : null)
        ?? Regex.Matches(text, @": (SUCCESS|ABORT INSUFFICIENT_FUNDS) (?:block (\d+) balance|key)")
            .Where(match => !match.Groups[2].Success
                || long.Parse(match.Groups[2].Value, CultureInfo.InvariantCulture) >= firstBlock)
            .Select(match => (Outcome?)(match.Groups[1].Value == "SUCCESS" ? Outcome.Paid : Outcome.NoFunds))
            .FirstOrDefault();

    private async Task<Outcome> TypeAsync(Order order)
    {
        PseudoTerminal terminal = deployment.Terminals[order.From];
        long firstBlock = await deployment.CountBlocksAsync();
        await terminal.Screen.UntilAsync(screen => screen.Line.EndsWith("> |", StringComparison.Ordinal), "the prompt");
        int firstRow = terminal.Screen.Rows.Length - 1;
        await terminal.TypeAsync($"{Command(order)}\r");
        Outcome? outcome = null;
        await terminal.Screen.UntilAsync(
            screen =>
            {
                outcome = ReadScreen(Regex.Replace(string.Join(' ', screen.Rows[firstRow..]), " +", " "), firstBlock);
                return outcome is not null;
            },
            $"the result of {order}");
        return outcome!.Value;
    }

    // The client is running, so the script is forwarded to it.
    private Task<JsonNode> ScriptAsync(string client, string command) =>
        RunAsync("client", "--name", client, "-c", command);

    private async Task<JsonNode> RunAsync(params string[] arguments)
    {
        RunResult result = await InProcess.RunAsync(deployment.Data, [.. arguments, "--json"]);
        JsonNode answer = JsonNode.Parse(result.Lines.Should().ContainSingle("{0}", result).Subject)!;
        bool succeeded = Read(answer).All(outcome => outcome is Outcome.Paid or Outcome.Replayed);
        result.ExitCode.Should().Be(succeeded ? 0 : 1, "{0}", result);
        return answer;
    }

    private string WriteList(Order[] orders)
    {
        string path = deployment.Data.Sub("list.csv");
        File.WriteAllLines(path, ["to,amount,key", .. orders.Select(row => $"{row.To},{row.AmountText},{row.Key}")]);
        return path;
    }
}
