using System.Text;
using Blockchain.Client.Hosting.Prompt;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Tests.Client.Terminal;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Scenarios.Input;

/// <summary>Runs scripts as alice, who has 10.00, on an in-memory network with bob (2) and carol (3).</summary>
internal sealed class InMemoryPayer : IDisposable
{
    private readonly TestNetwork _network = new(clients: 0);
    private readonly TemporaryFolder _folder = new();

    public InMemoryPayer()
    {
        foreach (string name in new[] { "alice", "bob", "carol" })
        {
            _network.AddClient(name);
            _network.RunFor(500);
        }

        Session = new FakeSession(_network, 1);
    }

    public FakeSession Session { get; }

    /// <summary>What the user answers to a question; null if there is no terminal.</summary>
    public string? Answer { get; set; }

    public bool IsScripted { get; set; }

    /// <summary>Every transfer in the bank's ledger, as "to|amount|key|memo".</summary>
    public string[] Recorded =>
    [
        .. _network.BankStored.OfType<Block.Payment>().Select(block => block.Transfer)
            .Where(transfer => transfer.Terms is not Setting.DisplayName)
            .Select(transfer => $"{transfer.To}|{transfer.Amount}|{transfer.PaymentKey}|{transfer.Memo}"),
    ];

    public static string Fixture(string name) => Repository.PathOf("tests", "fixtures", "inputs", name);

    public Task<(int Exit, string Output)> PayFixtureAsync(string name, string options = "") =>
        RunAsync($"pay '{Fixture(name)}' {options}");

    public Task<(int Exit, string Output)> PayAsync(string csv, string options = "") =>
        PayAsync(Encoding.UTF8.GetBytes(csv), options);

    public Task<(int Exit, string Output)> PayAsync(byte[] csv, string options = "")
    {
        File.WriteAllBytes(_folder.File("list.csv"), csv);
        return RunAsync($"pay '{_folder.File("list.csv")}' {options}");
    }

    public async Task<(int Exit, string Output)> RunAsync(string commands)
    {
        using StringReader input = new(commands);
        using StringWriter output = new() { NewLine = "\n" };
        Script script = new(input, output, output, new ScriptOptions(Json: false, KeepGoing: false))
        {
            IsScripted = IsScripted,
            ReadAnswer = Answer is null ? null : _ => Task.FromResult<string?>(Answer),
        };
        int exit = await new LocalTarget(Session, script, TimeProvider.System).RunScriptAsync(default);
        return (exit, output.ToString());
    }

    public void SetDisplayName(int account, string text)
    {
        _network.RunFor(500);
        TransferId id = new(UInt128.MaxValue - (ulong)_network[1].Ledger.Count);
        ClientInput.Submit submit = new(id, 0, Money.Zero, "", 0, "");
        _network.Feed(account, submit with { Terms = new Setting.DisplayName(text) });
        _network.RunFor(500);
        _network[1].Ledger.Find(account)!.Mandate.DisplayName.Should().Be(text);
    }

    public void Dispose() => _folder.Dispose();
}
