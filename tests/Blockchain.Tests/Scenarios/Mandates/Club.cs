using Blockchain.Client.Hosting;
using Blockchain.Client.Hosting.Prompt;
using Blockchain.Client.Hosting.Remote;
using Blockchain.Payments;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Mandates;

/// <summary>A TLS bank whose members, with 10.00 each, run scripts.</summary>
internal sealed class Club(Site site) : IAsyncDisposable
{
    private readonly Dictionary<string, ClientHost> _members = [];

    public Site Site => site;

    public ClientHost this[string name] => _members[name];

    public static async Task<Club> StartAsync(params string[] names)
    {
        Club club = new(await Site.StartAsync());
        foreach (string name in names)
        {
            await club.JoinAsync(name);
        }

        return club;
    }

    public async Task JoinAsync(string name) => _members[name] = await site.MemberAsync(name);

    public IMandateApi Api(string name) =>
        PaymentApi.ConnectMandates(this[name].Address.ToString(), site.PathOf($"clients/{name}"));

    /// <summary>Runs commands, expects an exit code, and returns all output.</summary>
    /// <param name="answer">What a person types, at a second process that sends the commands to the client.</param>
    public async Task<string> RunAsync(
        string name, string commands, int exit = 0, bool json = false, string? answer = null)
    {
        (int actual, string output) = await TryAsync(name, commands, json, answer);
        actual.Should().Be(exit, output);
        return output;
    }

    public async Task<(int Exit, string Output)> TryAsync(
        string name, string commands, bool json = false, string? answer = null)
    {
        await this[name].Session.SyncAsync();
        using StringReader input = new(commands);
        using StringWriter output = new();
        Script script = new(input, output, output, new ScriptOptions(json, KeepGoing: false))
        {
            ReadAnswer = answer is null ? null : _ => Task.FromResult<string?>(answer),
        };
        Task<int> running = answer is null
            ? new LocalTarget(this[name].Session, script, TimeProvider.System).RunScriptAsync(default)
            : script.RunAsync(new RemoteTarget(site.PathOf($"clients/{name}"), script, json, null), default);
        return (await running, output.ToString());
    }

    public ValueTask DisposeAsync() => site.DisposeAsync();
}
