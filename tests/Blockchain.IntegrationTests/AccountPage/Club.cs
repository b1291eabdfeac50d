using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.AccountPage;

/// <summary>A bank process with TLS and 30 imported accounts, most of them with long names.</summary>
internal sealed class Club : IAsyncDisposable
{
    public const string LongName = "maximiliane-von-hohenzollern-s01";

    private static readonly string[] Members =
    [
        "name,display name,balance,limit,guardians,allowance",
        "club,Riverside Community Garden,500.00,,,",
        "maria,María García,42.50,100,2 club bob,club 300",
        "bob,Bob Stone,20.00,,club,club 300",
        "cy,Cy Young,0,,,",
        .. Enumerable.Range(1, 26).Select(i =>
            $"{LongName[..^2]}{i:00},Maximiliane Alexandra von Hohenzollern-Sigmaringen und Lichtenberg {i},5,,,"),
    ];

    private readonly Dictionary<string, string> _invitations = [];
    private int _port = Ports.Free();
    private ProcessRunner? _bank;

    /// <summary>The treasurer's data folder.</summary>
    public TempFolder Office { get; } = new();

    public string Address => $"https://127.0.0.1:{_port}";

    /// <param name="members">The lines of another list to import.</param>
    public static async Task<Club> StartAsync(string[]? members = null)
    {
        Club club = new();
        await club.StartBankAsync();
        await File.WriteAllLinesAsync(club.Office.Sub("members.csv"), members ?? Members);
        await club.RunAsync("admin", "import", club.Office.Sub("members.csv"));
        foreach (string file in Directory.GetFiles(club.Office.Sub("bank", "invitations")))
        {
            club._invitations[Path.GetFileNameWithoutExtension(file)] = await File.ReadAllTextAsync(file);
        }

        return club;
    }

    /// <summary>The whole line that the treasurer sends to a member.</summary>
    public string InvitationOf(string name) => _invitations[name];

    public async Task StartBankAsync(bool hasMoved = false)
    {
        _port = hasMoved ? Ports.Free() : _port;
        _bank = ProcessRunner.Start(Office, "bank", "--tls", "--json", "--listen", $"127.0.0.1:{_port}");
        await _bank.WaitForOutputAsync("\"address\"");
    }

    public async Task StopBankAsync()
    {
        _bank!.Signal(UnixSignal.Terminate);
        await _bank.WaitForExitAsync();
        await _bank.DisposeAsync();
        _bank = null;
    }

    /// <summary>Runs a command of the treasurer, which must succeed.</summary>
    public async Task<string> RunAsync(params string[] arguments)
    {
        RunResult result = await ProcessRunner.RunAsync(Office, arguments);
        result.ExitCode.Should().Be(0, result.ToString());
        return result.Output;
    }

    /// <summary>Runs client commands as an unclaimed account.</summary>
    public Task<string> ActAsAsync(string name, string commands) =>
        RunAsync("client", "--manage", InvitationOf(name), "-c", commands);

    /// <summary>The memos of an account's transfers, from the bank.</summary>
    public async Task<string[]> MemosOfAsync(string name)
    {
        string statement = await RunAsync("statement", name, Address, "--format", "json");
        return
        [
            .. JsonNode.Parse(statement)!["entries"]!.AsArray().Where(entry => (string?)entry!["operation"] != "OPEN")
                .Select(entry => (string)entry!["memo"]!),
        ];
    }

    public async ValueTask DisposeAsync()
    {
        await (_bank?.DisposeAsync() ?? ValueTask.CompletedTask);
        Office.Dispose();
    }
}
