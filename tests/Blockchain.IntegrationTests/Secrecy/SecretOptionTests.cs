using System.CommandLine;
using System.Net;
using System.Net.Sockets;
using Blockchain.Bank.Postgres;
using Blockchain.Cli.Verbs;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Secrecy;

/// <summary>Gives secrets to every option and argument of every subcommand. These tests change the working directory
/// and the environment, so they run alone.</summary>
[CollectionDefinition(nameof(SecretOptionTests), DisableParallelization = true)]
[Collection(nameof(SecretOptionTests))]
public sealed class SecretOptionTests : IDisposable
{
    private const string Slot = "<secret>";

    // These get every form of every secret. The others get two forms, except in a long run.
    private static readonly string[] TakeSecrets = ["--bank", "--claim", "--store", "--invitation", "SOURCE", "STORE"];
    private static readonly string[] TakeAddresses = ["--listen", "--bank", "--node", "--to"];

    // A subcommand with one of these would serve, wait or start processes, so it is stopped after reading its settings.
    private static readonly string[] KeepRunning =
        [.. TakeAddresses, "--port", "--seeds", "--spacing", "--no-browser"];

    private readonly TempFolder _folder = new();
    private readonly string _previous = Environment.CurrentDirectory;
    private readonly Socket _refusing = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
    private readonly List<string> _leaks = [];

    public SecretOptionTests()
    {
        _refusing.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        Environment.CurrentDirectory = _folder.Path;
    }

    private int Port => ((IPEndPoint)_refusing.LocalEndPoint!).Port;

    public void Dispose()
    {
        Environment.CurrentDirectory = _previous;
        _refusing.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task No_option_or_argument_shows_a_secret()
    {
        (string Name, string[] Line)[] places = [.. All.Verbs().SelectMany(verb => PlacesOf(verb, [verb.Name]))];
        places.Select(place => place.Name).Should().Contain(TakeSecrets).And.HaveCountGreaterThan(300);
        (KnownSecret Secret, string Form)[] forms =
            [.. KnownSecret.All(Port).SelectMany(secret => secret.Forms, (secret, form) => (secret, form))];
        int stride = Tests.LongRun.Amount(usual: forms.Length / 2, full: 1, "BLOCKCHAIN_SECRET_STRIDE");

        foreach ((string name, string[] line) in places)
        {
            int turn = $"{line[0]}{name}".Sum(letter => letter);
            foreach ((KnownSecret secret, string form) in
                forms.Where((_, at) => TakeSecrets.Contains(name) || (at + turn) % stride == 0))
            {
                await RunAsync([.. line.Select(word => word.Replace(Slot, form))], secret);
            }
        }

        ExpectNoLeak();
    }

    [Fact]
    public async Task No_setting_in_the_environment_or_a_file_shows_a_secret()
    {
        string[] backup = ["backup", "copy", "--data", "data"];
        foreach (KnownSecret secret in KnownSecret.All(Port))
        {
            foreach (string form in secret.Forms)
            {
                await RunWithAsync("BLOCKCHAIN__BACKUP__STORE", form, backup, secret);
                await RunWithAsync("BLOCKCHAIN__BACKUP__JSON", form, backup, secret);
                await RunWithAsync("BLOCKCHAIN__TOKEN__INVITATION", form, ["token", "--data", "data"], secret);
                await RunWithAsync("BLOCKCHAIN_DATA", form, ["token"], secret);

                string quoted = System.Text.Json.JsonSerializer.Serialize(form);
                foreach (string value in (string[])[quoted, quoted[..^1], $"t{form}"])
                {
                    File.WriteAllText("appsettings.json", $$"""{"Blockchain": {"Token": {"Name": {{value}} } } }""");
                    await RunAsync(["token", "--data", "data"], secret);
                }

                File.Delete("appsettings.json");
            }
        }

        ExpectNoLeak();
    }

    [Theory]
    [InlineData("wallet new --data data --passphrase-file <secret>")]
    [InlineData("wallet new --data data --passphrase=<secret>")]
    [InlineData("vote key --data data --passphrase <secret>")]
    [InlineData("verify --data data bank --password <secret>")]
    public async Task A_passphrase_behind_an_option_is_not_shown(string line)
    {
        string[] words = [.. line.Split(' ').Select(word => word.Replace(Slot, KnownSecret.Passphrase))];

        await RunAsync(words, new(KnownSecret.Passphrase));

        ExpectNoLeak();
    }

    [Theory]
    [InlineData("BLOCKCHAIN_PASSPHRASE")]
    [InlineData("PGPASSWORD")]
    public async Task A_secret_variable_that_is_also_given_as_an_argument_is_not_shown(string variable)
    {
        string[] line = ["wallet", "new", KnownSecret.Passphrase, "--data", "data"];

        await RunWithAsync(variable, KnownSecret.Passphrase, line, new(KnownSecret.Passphrase));

        ExpectNoLeak();
    }

    private IEnumerable<(string Name, string[] Line)> PlacesOf(Command command, string[] path)
    {
        string[] arguments = [.. command.Arguments.Select(_ => "missing")];
        string[] Line(string[] values, params string[] words) =>
            [.. path, .. values, .. words, .. Guards(command, words)];
        IEnumerable<string> options = command.Options.Where(option => option is not Option<bool>)
            .Select(option => option.Name)
            .Concat(AdminVerb.ParametersOf(command).Select(each => each.Term.Split(' ')[0]))
            .Where(name => name[0] == '-');
        return
        [
            .. options.Where(name => name != "--log-level" || path is ["bank"])
                .Select(name => (name, Line(arguments, name, Slot))),
            .. command.Arguments.Select((argument, at) =>
                (argument.Name, Line([.. arguments[..at], Slot, .. arguments[(at + 1)..]]))),
            ("stray", Line(arguments, path.Length % 2 == 0 ? $"--unknown={Slot}" : Slot)),
            .. command.Subcommands.SelectMany(inner => PlacesOf(inner, [.. path, inner.Name])),
        ];
    }

    private IEnumerable<string> Guards(Command command, string[] given)
    {
        bool Has(string name) => command.Options.Any(option => option.Name == name);
        string address = $"127.0.0.1:{Port}";
        (string Name, string Value)[] guards = KeepRunning.Any(Has)
            ? [("--log-level", "stop"), .. TakeAddresses.Select(name => (name, address))]
            : [];
        return guards.Append((Name: "--data", Value: "data"))
            .Where(guard => Has(guard.Name) && !given.Contains(guard.Name))
            .SelectMany(guard => new[] { guard.Name, guard.Value })
            .Concat(Has("--json") ? ["--json"] : []);
    }

    private async Task RunWithAsync(string variable, string value, string[] line, KnownSecret secret)
    {
        string? before = Environment.GetEnvironmentVariable(variable);
        Environment.SetEnvironmentVariable(variable, value);
        try
        {
            await RunAsync(line, secret);
        }
        finally
        {
            Environment.SetEnvironmentVariable(variable, before);
        }
    }

    private async Task RunAsync(string[] line, KnownSecret secret)
    {
        RunResult result = line is ["copy", var source, ..] && PostgresAddress.IsMeant(source)
            ? await RunUntilFirstErrorAsync(line)
            : await InProcess.RunHereAsync(line);

        // A voter's ID is any text, and the result of 'vote key' is a line of the roll with that ID.
        bool isName = result.ExitCode == 0 && (secret.IsBare || line is ["vote", "key", ..]);
        string shown = $"{result.Errors}\n{(isName ? null : result.Output)}";
        if (KnownSecret.Shows(shown, secret.Value))
        {
            _leaks.Add($"{string.Join(' ', line)} => {shown}".ReplaceLineEndings(" "));
        }

        // What one command has created must not change what the next one does.
        Array.ForEach(Directory.GetDirectories(_folder.Path), path => Directory.Delete(path, recursive: true));
    }

    // 'copy' waits for its database until it is stopped.
    private async Task<RunResult> RunUntilFirstErrorAsync(string[] line)
    {
        await using ProcessRunner process = ProcessRunner.Start(_folder, line);
        using CancellationTokenSource deadline = new(ProcessRunner.Patience);
        (await process.Errors.NextAsync(text => text.StartsWith("blockchain: "), deadline.Token)).Should().NotBeNull();
        return new RunResult(1, process.Output.Text, process.Errors.Text);
    }

    private void ExpectNoLeak() =>
        _leaks.Count.Should().Be(0, "these show a secret:\n{0}\n", string.Join('\n', _leaks.Take(60)));
}
