using Blockchain.Bank;
using Blockchain.Bank.Contracts;
using Blockchain.Cli.Ledgers;
using Blockchain.Cli.Operations;
using Blockchain.Infrastructure.Http;
using Microsoft.Extensions.Time.Testing;

namespace Blockchain.Tests.Scenarios.Operations;

/// <summary>A bank with <c>--backup</c>, whose backups run when the test says so and on a clock of their own.</summary>
internal sealed class BackedUpSite(Site site) : IAsyncDisposable
{
    public Site Site => site;

    public FakeTimeProvider Clock { get; } = new(new DateTimeOffset(2027, 3, 1, 12, 0, 0, TimeSpan.Zero));

    public AutomaticBackup Backup { get; private set; } = null!;

    public string Folder { get; set; } = site.PathOf("backups");

    public string[] Names => [.. Directory.GetDirectories(Folder, "0*").Select(Path.GetFileName).Order()!];

    public string Latest => Path.Combine(Folder, OperatingSystem.IsWindows() ? Names[^1] : "latest");

    public static async Task<BackedUpSite> StartAsync(Site? site = null)
    {
        BackedUpSite bank = new(site ?? new Site());
        await bank.StartBankAsync();
        return bank;
    }

    public async Task StartBankAsync()
    {
        BankOptions? given = null;
        await site.StartBankAsync(options => (given, options.Backup) = (options, Folder));
        Backup = new AutomaticBackup(site.Bank, given!, Clock);
    }

    /// <summary>Runs one check, and returns the warning of <c>admin status</c>.</summary>
    public async Task<string?> CheckAsync()
    {
        await Backup.CheckAsync(default);
        return (await StatusAsync()).BackupWarning;
    }

    public async Task<BankStatusDto> StatusAsync() => (BankStatusDto)(await site.AdminAsync("status")).Json;

    public Task ServingAsync() => site.StatusAsync(status => status.State == BankStates.Serving);

    public async Task OpenAsync(string name) => await Site.QuitAsync(await site.MemberAsync(name));

    public Task DepositAsync() => site.AdminAsync("deposit", "alice", "1", "--key", $"{Guid.NewGuid():N}");

    /// <summary>Verifies a backup as <c>restore</c> does, and returns its number of blocks.</summary>
    public static async Task<long> VerifyAsync(string path) =>
        (await new BackupSource(path, path).EnsureUsableAsync(default)).Count;

    public ValueTask DisposeAsync() => site.DisposeAsync();
}
