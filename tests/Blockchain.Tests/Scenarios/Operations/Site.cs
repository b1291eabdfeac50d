using Blockchain.Bank;
using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Postgres;
using Blockchain.Bank.Store;
using Blockchain.Cli.Ledgers;
using Blockchain.Cli.Operations;
using Blockchain.Client.Backup;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting;
using Blockchain.Client.Service;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Tests.Client;

namespace Blockchain.Tests.Scenarios.Operations;

/// <summary>A TLS bank with clients that it cannot dial, as on several machines, and the operator's tools.</summary>
internal sealed class Site : IAsyncDisposable
{
    private readonly TemporaryFolder _data = new();
    private readonly List<ClientHost> _clients = [];
    private BankHost? _bank;

    public PostgresAddress? Store { get; set; }

    public TimeProvider BankClock { get; set; } = TimeProvider.System;

    /// <summary>Whether a <see cref="WatchfulOperator"/> releases the bank after a restore.</summary>
    public bool IsAttended { get; set; } = true;

    public BankHost Bank => _bank!;

    public Uri? Invitation { get; private set; }

    /// <summary>The same, after a command has replaced it.</summary>
    public Uri? CurrentInvitation => new Invitation(Folder).Find();

    public string Data => _data.Path;

    public LedgerFolder Folder => new(PathOf("bank"));

    public static async Task<Site> StartAsync(Action<BankOptions>? configure = null, string? store = null)
    {
        Site site = new() { Store = store is null ? null : PostgresAddress.Parse(store) };
        await site.StartBankAsync(configure);
        return site;
    }

    public string PathOf(string name) => Path.Combine(Data, name);

    public async Task StartBankAsync(Action<BankOptions>? configure = null)
    {
        BankOptions options = new BankOptions
        {
            Listen = Invitation?.Authority ?? $"127.0.0.1:{IntegrationTests.Support.Ports.Free()}",
            DataDirectory = Data,
            Tls = true,
            Store = Store,
        }.WithTestLease();
        configure?.Invoke(options);
        _bank = BankHost.Build(
            options, time: BankClock,
            taken: Store is null ? null : await BankStandby.TakeAsync(options, _ => { }, default));
        await Bank.StartAsync(default);
        Invitation = Bank.Invitation ?? Bank.Address;
        if (IsAttended)
        {
            WatchfulOperator.Attend(Bank.Service);
        }
    }

    public async Task StopBankAsync()
    {
        await Bank.StopAsync();
        await Bank.DisposeAsync();
        _bank = null;
        if (Invitation is not null)
        {
            await IntegrationTests.Support.Ports.UntilReleasedAsync(Invitation.Port);
        }
    }

    public async Task LoseBankAsync()
    {
        await StopBankAsync();
        Directory.Delete(Folder.Path, recursive: true);
    }

    public async Task<ClientHost> ClientAsync(string name, TimeSpan hold = default, bool follows = false)
    {
        ClientOptions options =
            new() { Bank = Invitation, Name = name, DataDirectory = Data, Hold = hold, Follow = follows };
        _clients.Add(await ClientHost.StartAsync(options, null, default));
        return _clients[^1];
    }

    public async Task<ClientHost> MemberAsync(string name, TimeSpan hold = default)
    {
        ClientHost client = await ClientAsync(name, hold);
        await SmallNetwork.UntilAsync(client, process => process.Phase is ClientPhase.Member or ClientPhase.Stopped);
        (await client.Service.ReadAsync(process => process.Phase)).Should().NotBe(ClientPhase.Stopped);
        return client;
    }

    public static async Task QuitAsync(ClientHost client)
    {
        await client.LeaveAsync();
        await client.DisposeAsync();
    }

    public static Task CheckpointedAsync(ClientHost client) =>
        SmallNetwork.UntilAsync(client, process => process.Checkpoint?.Index == process.Ledger.Count - 1);

    /// <summary>Waits until the client has stopped, and returns why.</summary>
    public static async Task<ClientEvent> EndOfAsync(ClientHost client)
    {
        await SmallNetwork.UntilAsync(client, process => process.Phase == ClientPhase.Stopped);
        using Blockchain.Infrastructure.Loop.Broadcast<ClientEvent>.Listener events = client.Service.Events.Follow();
        ClientEvent end = await events.Reader.ReadAsync();
        await client.DisposeAsync();
        return end;
    }

    public async Task<JoinRefusal?> RefusalOfAsync(string name) =>
        (await EndOfAsync(await ClientAsync(name)) as ClientEvent.JoinRefused)?.Reason;

    public Task<AdminReply> AdminAsync(params string[] words) => AdminAsync(AdminConsole.None, words);

    public Task<AdminReply> AdminAsync(AdminConsole console, params string[] words) => RunningBank.CallAsync(
        Folder,
        (bank, _) => AdminCommands.All.Single(one => one.Name == words[0]).Parse(words[1..], console)(bank, default),
        string.Empty);

    public async Task<BankStatusDto> StatusAsync(Func<BankStatusDto, bool>? until = null)
    {
        DateTime deadline = DateTime.UtcNow + SmallNetwork.Patience;
        while (true)
        {
            AdminReply reply = await AdminCommands.All[0].Parse([])(new BankAdmin(Bank.Service), default);
            if (until?.Invoke((BankStatusDto)reply.Json) != false)
            {
                return (BankStatusDto)reply.Json;
            }

            DateTime.UtcNow.Should().BeBefore(deadline, string.Join('\n', reply.Lines));
            await Task.Delay(50);
        }
    }

    public Task<string> BalancesAsync() => Bank.Service.ReadAsync(
        bank => string.Join(", ", bank.Ledger.Accounts.Select(one => $"{one.Name} {one.Balance}")), default);

    public Task<BackupResult> BackupAsync(string name = "backup") =>
        BankBackup.CreateAsync(Folder, _bank is null ? Store : null, PathOf(name), default);

    public Task<BackupResult> RestoreAsync() => BankBackup.RestoreAsync(PathOf("backup"), Folder, Store, default);

    /// <summary>Like a disk snapshot, it leaves the bank no way to tell that its ledger is old.</summary>
    public void RestoreByCopying()
    {
        Directory.CreateDirectory(Folder.Path);
        foreach (string file in Directory.GetFiles(PathOf("backup")).Where(file => !file.EndsWith("backup.json")))
        {
            File.Copy(file, Path.Combine(Folder.Path, Path.GetFileName(file)));
        }
    }

    public string MoveChainAside(string name)
    {
        string evidence = Directory.CreateDirectory(PathOf($"evidence-{name}")).FullName;
        foreach (string file in new[] { "chain.log", "checkpoint" })
        {
            File.Move(Path.Combine(ClientFolder.PathOf(Data, name), file), Path.Combine(evidence, file));
        }

        return evidence;
    }

    public Task<LedgerDifference> DiffAsync(string first, string second) => LedgerDiff.RunAsync(
        LedgerSources.FindOne(first, DataFolders.Find(Data)), LedgerSources.FindOne(second, DataFolders.Find(Data)),
        null, default);

    public async ValueTask DisposeAsync()
    {
        foreach (ClientHost client in _clients)
        {
            await client.DisposeAsync();
        }

        await (_bank?.DisposeAsync() ?? ValueTask.CompletedTask);
        _data.Dispose();
    }
}
