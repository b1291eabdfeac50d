using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Model;

/// <summary>The steps of format 4. Each operation goes by a script or over HTTP, at random, and must succeed exactly
/// if <see cref="Mandates"/> says so.</summary>
internal sealed class MandateSteps(Random random, Books books, Deployment deployment, ITestOutputHelper output)
{
    private const decimal Cent = 0.01m;
    private readonly Mandates _model = new(books);
    private int _count;

    public async Task CompareAsync()
    {
        JsonArray accounts = (await deployment.GetAsync("/accounts")).AsArray();
        accounts.SelectMany(account => FactsOf(account!)).Should().BeEquivalentTo(_model.Facts);

        IEnumerable<string> FactsOf(JsonNode account) => new[]
        {
            account["displayName"] is { } text ? $"is {text}" : null,
            account["mandate"]?["guardians"] is JsonArray { Count: > 0 } guardians
                ? $"needs {account["mandate"]!["threshold"]} of {string.Join(' ', guardians.Select(NameOf).Order())}"
                : null,
        }.Concat((account["mandate"]?["allowances"]?.AsArray() ?? []).Where(each => $"{each!["remaining"]}" != "0.00")
            .Select(each => $"allows {NameOf(each!["collector"])} {each["remaining"]}"))
            .OfType<string>().Select(fact => $"{account["name"]} {fact}");

        string NameOf(JsonNode? id) => $"{accounts[(int)id! - 1]!["name"]}";
    }

    public async Task SetDisplayNameAsync()
    {
        (string owner, string text) = (Shuffled()[0], $"María {++_count}");
        _model.SetDisplayName(owner, text);
        await ExpectAsync(true, owner, $"display-name {text}", "/display-name", new { text });
    }

    /// <summary>Collections within, above and after an allowance, and a refund of the first.</summary>
    public async Task CollectDuesAsync()
    {
        string[] names = Shuffled();
        (string payer, string collector, decimal dues) = (names[0], names[1], Amount());
        await AllowAsync(payer, collector, 2 * dues);
        string? id = await CollectAsync(payer, collector, dues);
        await CollectAsync(payer, collector, dues + Cent);
        await CollectAsync(payer, names[2], Cent);
        if (id is not null)
        {
            await ReverseAsync(id, collector, payer, dues + Cent, left: dues);
            await ReverseAsync(id, collector, payer, dues, left: dues);
        }

        await AllowAsync(payer, collector, random.Next(2) * dues);
        await CollectAsync(payer, collector, Cent);
    }

    /// <summary>The owner reverses a third of a dated deposit, and the guardians another third.</summary>
    public async Task CorrectDepositAsync()
    {
        string[] names = await SetGuardiansAsync();
        (string owner, decimal third) = (names[0], Amount());
        output.WriteLine($"Deposit {3 * third} to {owner}, with a value date");
        string answer = await deployment.RunAsync(
            "admin", "deposit", owner, Text(3 * third), "--date", "2025-12-31", "--json");
        books.Add(owner, 3 * third);
        string original = $"{JsonNode.Parse(answer)!["txid"]}";

        await ReverseAsync(original, owner, Books.Outside, third, left: 3 * third);
        await ReverseAsync(original, owner, Books.Outside, (2 * third) + Cent, left: 2 * third);
        string amount = Text(2 * third);
        await ApproveAsync(
            names, $"correction {original} {amount}", "correction", new { original, amount },
            async () => (await deployment.BalancesAsync()).Should().Equal(books.Balances));
        _model.Reverse(owner, Books.Outside, third, left: 2 * third).Should().BeTrue();
    }

    /// <summary>Imports a member who owes money or has some, and collects from it.</summary>
    public async Task ImportAsync()
    {
        (string name, string collector) = ($"member{++_count}", Shuffled()[0]);
        (decimal balance, decimal allowance) = (Amount() * (random.Next(3) == 0 ? -1 : 1), Amount());
        string path = deployment.Data.Sub("members.csv");
        string row = $"{name},Señor {name},{Text(balance)},{collector} {Text(allowance)}";
        output.WriteLine($"Import {row}");
        File.WriteAllLines(path, ["name,display name,balance,allowance", row]);
        await deployment.RunAsync("admin", "import", path, "--yes");
        await deployment.RunAsync("admin", "import", path, "--yes");
        books.Balances[name] = balance;
        _model.SetDisplayName(name, $"Señor {name}");
        _model.Allow(name, collector, allowance);
        await CollectAsync(name, collector, Math.Min(allowance, Math.Abs(balance)));
    }

    /// <summary>Guardians give a running client's account to a new machine, which then takes its place.</summary>
    public async Task RecoverAsync(string owner)
    {
        string[] names = await SetGuardiansAsync(owner);
        using TempFolder laptop = new();
        string invitation = File.ReadAllText(deployment.Data.Sub("bank", "invitation")).Trim();
        RunResult asked = await InProcess.RunAsync(laptop, "client", "recover", "--name", owner, "--bank", invitation);
        string publicKey = Regex.Match(asked.Output, "04[0-9a-f]{128}").Value;
        publicKey.Should().NotBeEmpty("{0}", asked);

        await ApproveAsync(
            names, $"key {owner} {publicKey}", "key", new { account = owner, publicKey },
            async () => (await deployment.GetAsync("/accounts")).AsArray().Select(each => $"{each!["publicKey"]}")
                .Should().NotContain(publicKey));

        await deployment.Terminals[owner].Screen.UntilAsync(
            screen => screen.Rows.Any(row => row.Contains("refused the join")), "the bank refuses the old key");
        await deployment.KillAsync(owner);
        Directory.Delete(deployment.FolderOf(owner), recursive: true);
        Directory.Move(laptop.Sub("clients", owner), deployment.FolderOf(owner));
        await deployment.StartAsync(owner);
        await deployment.WaitUntilReadyAsync();
    }

    private static string Text(decimal amount) => amount.ToString("0.00", CultureInfo.InvariantCulture);

    private decimal Amount() => Cent * random.Next(1, 100);

    private string[] Shuffled()
    {
        string[] names = [.. Deployment.Clients];
        random.Shuffle(names);
        return names;
    }

    /// <returns>The owner, and then the other clients. The last of them is always a guardian.</returns>
    private async Task<string[]> SetGuardiansAsync(string? owner = null)
    {
        string[] names = [.. Shuffled().OrderByDescending(name => name == owner)];
        string[] guardians = names[random.Next(1, 3)..];
        int threshold = random.Next(1, guardians.Length + 1);
        _model.SetGuardians(names[0], threshold, guardians);
        await ExpectAsync(
            true, names[0], $"guardians {threshold} {string.Join(' ', guardians)}", "/guardians",
            new { threshold, guardians });
        return names;
    }

    /// <summary>The other clients approve until that is enough. One that is not enough tries twice.</summary>
    private async Task ApproveAsync(string[] names, string words, string kind, object body, Func<Task> isUnchanged)
    {
        List<string> approvers = [];
        foreach (string name in new[] { names[1], names[1], names[2] })
        {
            await isUnchanged();
            await ExpectAsync(_model.IsGuardian(name, names[0]), name, $"approve {words}", $"/approvals/{kind}", body);
            approvers.Add(name);
            if (_model.AreEnough(approvers, names[0]))
            {
                return;
            }
        }
    }

    private Task<string?> AllowAsync(string payer, string collector, decimal amount)
    {
        _model.Allow(payer, collector, amount);
        return ExpectAsync(
            true, payer, $"allow {collector} {Text(amount)}", "/allowances", new { collector, amount = Text(amount) });
    }

    private Task<string?> CollectAsync(string payer, string collector, decimal amount) => ExpectAsync(
        _model.Collect(payer, collector, amount), collector, $"collect {payer} {Text(amount)}", "/collections",
        new { payer, amount = Text(amount), key = $"{Guid.NewGuid():N}" });

    private Task<string?> ReverseAsync(string original, string from, string to, decimal amount, decimal left) =>
        ExpectAsync(
            _model.Reverse(from, to, amount, left), from, $"refund {original} {Text(amount)}", "/refunds",
            new { original, amount = Text(amount), key = $"{Guid.NewGuid():N}" });

    /// <returns>The id of the transfer; null if it was refused.</returns>
    private async Task<string?> ExpectAsync(bool succeeds, string client, string command, string route, object body)
    {
        bool isHttp = random.Next(2) == 0;
        output.WriteLine($"{(isHttp ? "Http" : "Script")}: {client}: {command}; expecting success: {succeeds}");
        await deployment.WaitUntilCaughtUpAsync(client);
        JsonNode answer = isHttp
            ? await deployment.PostAsync(client, route, body)
            : JsonNode.Parse(
                (await InProcess.RunAsync(deployment.Data, "client", "--name", client, "-c", command, "--json"))
                .Lines[^1])!;
        $"{answer["type"] ?? answer["status"]}".Should()
            .MatchRegex(succeeds ? "^SUCCESS$" : "^ABORT$|:refused$", "{0}", answer);
        return succeeds ? $"{answer["id"] ?? answer["txid"]}" : null;
    }
}
