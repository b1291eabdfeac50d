using System.Text.RegularExpressions;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Open.Applications;
using Blockchain.Open.Applications.Checks;
using Blockchain.Open.Applications.Records;
using Blockchain.Open.Applications.Voting;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Core;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Tests.Node;
using Blockchain.Tests;
using Blockchain.Tests.Terminal;

namespace Blockchain.Open.Tests.Applications.Sending;

/// <summary>What a command printed, with its last error.</summary>
internal sealed partial record CommandRun(int Code, string Output, string Warnings, string Error)
{
    public WriteOutcome Outcome { get; init; }

    public string? Txid { get; init; }

    /// <summary>The transaction that it reported as sent; null for none.</summary>
    public string? Sent => Find(SentId(), Output) ?? Find(AwaitedId(), Error);

    /// <summary>The transaction that its error says to resend; null for none.</summary>
    public string? Advised => Find(ResendId(), Error);

    public bool IsQuestion => Error.Contains("add --allow-similar");

    public bool NamesTransaction => Error.Split(' ').Any(word => word.Length == 64);

    public IEnumerable<string> AdvisedInWarnings => ResendId().Matches(Warnings).Select(each => each.Groups[1].Value);

    private static string? Find(Regex pattern, string text) =>
        pattern.Match(text) is { Success: true } match ? match.Groups[1].Value : null;

    [GeneratedRegex("\"txid\":\"(\\w+)")]
    private static partial Regex SentId();

    [GeneratedRegex(@"^the wait ended: transaction (\w+)")]
    private static partial Regex AwaitedId();

    [GeneratedRegex(@"wallet resend (\w+)")]
    private static partial Regex ResendId();
}

/// <summary>Two partitioned nodes, and the real commands of a wallet that has outputs of 50.00 on both.</summary>
internal sealed class WalletWorld : IAsyncDisposable
{
    public const int WalletSeed = 5;
    private static readonly TimeSpan Timeout = TimeSpan.FromMilliseconds(100);
    private readonly TemporaryFolder _folder = new();
    private int _copies;

    private WalletWorld() => Data = _folder.File("data");

    public static Address Payee { get; } = HostedNode.AddressOf(Sample.Seed(6));

    public static OwnerKey Owner { get; } = OwnerKeys.Of(Sample.Seed(WalletSeed));

    public IsolatedNode A { get; private set; } = null!;

    public IsolatedNode B { get; private set; } = null!;

    public string Data { get; set; }

    public string Store => Directory.GetFiles(Data, "sent.db", SearchOption.AllDirectories).Single();

    /// <summary>Null for a clock on which every delay ends at once.</summary>
    public TimeProvider? Time { get; set; }

    public CancellationToken Interrupt { get; set; }

    public Questions Questions { get; set; } = new([]);

    public KeyFolder Wallets => new(_folder.File("wallets"), "wallet");

    public static async Task<WalletWorld> StartAsync(int outputs)
    {
        WalletWorld world = new();
        world.A = new(await HostedNode.StartAsync(1, world._folder.Path));
        world.B = new(await HostedNode.StartAsync(2, world._folder.Path));
        world.Wallets.Add("alice", KeyFile.Plain(Owner.PublicKey.Value, Sample.Seed(WalletSeed)));
        for (int i = 0; i < outputs; i++)
        {
            await world.A.MineAsync(payee: WalletSeed);
        }

        await world.A.OvertakeAsync(world.B);
        return world;
    }

    /// <param name="coins">Null for <c>all</c>.</param>
    public static SendOrder Order(int? coins, string? key = null, int depth = 0) =>
        new($"{Payee}", coins is null ? null : new Coins(coins.Value * Coins.UnitsPerCoin), null, depth, Timeout, key);

    /// <summary>Copies the data folder as a kill would leave it now.</summary>
    public string CopyData()
    {
        string copy = _folder.File($"data{++_copies}");
        foreach (FileInfo file in Directory.CreateDirectory(Data).GetFiles("*", SearchOption.AllDirectories)
            .Where(file => file.Name != "lock"))
        {
            string target = Path.Combine(copy, Path.GetRelativePath(Data, file.FullName));
            Directory.CreateDirectory(Path.GetDirectoryName(target)!);
            file.CopyTo(target);
        }

        return copy;
    }

    public Task<CommandRun> SendAsync(Connection to, int? coins, string? key = null) =>
        SendAsync(to, Order(coins, key));

    public Task<CommandRun> SendAsync(Connection to, SendOrder order) => RunAsync((output, context) =>
        new WalletCommands(Wallets, "alice", output, asJson: true)
            .SendAsync(to.Open(), order, new PassphraseSource(null, null), context, Interrupt));

    public Task<CommandRun> ResendAsync(Connection to, string? txid)
    {
        TransactionId.TryParse(txid!, out TransactionId id).Should().BeTrue();
        return RunAsync((output, context) => new WalletCommands(Wallets, "default", output, asJson: true)
            .ResendAsync(to.Open(), id, 0, Timeout, context, Interrupt));
    }

    public Task<CommandRun> RecordAsync(Connection to, string text, string? key) => RunAsync((output, context) =>
        new RecordCommands(to.Open(), context, output, asJson: true).AddAsync(text, Owner, key, 1, Timeout, Interrupt));

    public Task<CommandRun> RecordsAsync(Connection to) => RunAsync((output, context) =>
        new RecordCommands(to.Open(), context, output, asJson: true).ListAsync(Interrupt));

    public Task<CommandRun> BalanceAsync(bool asJson, params Connection[] nodes) =>
        QueryAsync(asJson, nodes, (queries, addresses) => queries.BalanceAsync(addresses, Interrupt));

    public Task<CommandRun> HistoryAsync(Connection node) =>
        QueryAsync(asJson: true, [node], (queries, addresses) => queries.HistoryAsync(addresses, 1_000, Interrupt));

    public VoteSession Vote(Connection to, Action<string>? warn = null, int depth = 1) => new(
        to.Open(), new NetworkPin(), new VoterKeys(new KeyFolder(_folder.File("voters"), "voter's key"), null),
        new VoteOptions("board", depth, Timeout, Data, null), Context(warn ?? (_ => { })));

    /// <summary>Runs a command with <c>--allow-similar</c>.</summary>
    public async Task<CommandRun> AllowingAsync(Func<Task<CommandRun>> command)
    {
        Questions = new(["--allow-similar"]);
        CommandRun run = await command();
        Questions = new([]);
        return run;
    }

    public async Task<CommandRun> RunAsync(Func<TextWriter, OutboxContext, Task<int>> command)
    {
        using StringWriter output = new();
        using StringWriter warnings = new();
        OutboxContext context = Context(warnings.WriteLine);
        (int code, string error) = (ExitCode.Interrupted, string.Empty);
        try
        {
            code = await command(output, context);
        }
        catch (Exception fault) when (fault is CliException or ApiException or HttpRequestException or TimeoutException)
        {
            (code, error) = context.Attempt.Explain(fault);
        }
        catch (OperationCanceledException) when (Interrupt.IsCancellationRequested)
        {
            Interrupt = default;
            await warnings.WriteLineAsync(context.Attempt.Sentence);
        }

        return new(code, $"{output}", $"{warnings}", error)
        {
            Outcome = context.Attempt.Outcome,
            Txid = context.Attempt.Txid,
        };
    }

    public async ValueTask DisposeAsync()
    {
        await A.DisposeAsync();
        await B.DisposeAsync();
        _folder.Dispose();
    }

    private OutboxContext Context(Action<string> warn) =>
        new(Data, warn) { Time = Time ?? new HastyTime(), Questions = Questions };

    private Task<CommandRun> QueryAsync(bool asJson, Connection[] nodes, Func<WalletQueries, Uri[], Task<int>> query)
    {
        WalletCheck check = new(
            _folder.File("headers"), uri => nodes.Single(each => each.Node.Address == uri).Open(), TimeProvider.System);
        Uri[] addresses = [.. nodes.Select(each => each.Node.Address)];
        return RunAsync((output, context) => query(new(check, Wallets, "alice", context, output, asJson), addresses));
    }
}
