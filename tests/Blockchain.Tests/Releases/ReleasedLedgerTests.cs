using System.Text.Json.Nodes;
using Blockchain.Bank.Admin;
using Blockchain.Bank.Postgres;
using Blockchain.Bank.Store;
using Blockchain.Cli;
using Blockchain.Cli.Ledgers;
using Blockchain.Client.Hosting;
using Blockchain.Client.Receipts;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure.Audit;
using Blockchain.Infrastructure.Files;
using Blockchain.Tests.Bank;
using Blockchain.Tests.Client;
using Blockchain.Tests.Format;

namespace Blockchain.Tests.Releases;

/// <summary>Opens, verifies and continues the ledgers of every release.</summary>
[Collection(PostgresFixture.Name)]
public sealed class ReleasedLedgerTests(PostgresFixture postgres)
{
    private static readonly string[] Archives = ["clean.tar.gz", "killed.tar.gz"];
    private static readonly string[] Names = ["alice", "bob", "carol"];

    [Slow]
    [Theory]
    [MemberData(nameof(Release.Between), MemberType = typeof(Release))]
    public Task The_releases_in_between_continue_and_verify(string version) =>
        Task.WhenAll(A_data_folder_continues_on_SQLite(version), Exports_and_receipts_verify(version));

    [Theory]
    [MemberData(nameof(Release.OldestAndNewest), MemberType = typeof(Release))]
    public Task A_data_folder_continues_on_SQLite(string version) => Task.WhenAll(Archives.Select(async archive =>
    {
        Release release = new(version);
        await using SmallNetwork network = new();
        release.Unpack(archive, network.DataDirectory);

        await UseMandatesAsync(network, await ContinueAsync(network, release.Expected(archive)));

        using SqliteLedgerStore store = SqliteLedgerStore.Open(new(Path.Combine(network.DataDirectory, "bank")));
        store.Query("SELECT value FROM meta WHERE name = 'format'").Should().Be(6, "0.11.0 must refuse it");
    }));

    [PostgresFact]
    public async Task A_data_folder_continues_after_a_copy_to_PostgreSQL()
    {
        foreach ((Release release, string archive) in Release.All.SelectMany(_ => Archives, ValueTuple.Create))
        {
            string store = postgres.NewLedger();
            await using SmallNetwork network = new() { Store = store };
            release.Unpack(archive, network.DataDirectory);
            (await CommandLine.RunAsync(["copy", Path.Combine(network.DataDirectory, "bank"), store])).Should().Be(0);

            ClientHost[] clients = await ContinueAsync(network, release.Expected(archive));

            string query = $"SELECT format FROM {PostgresAddress.Parse(store).Schema}.writer";
            postgres.Query(query).Should().Be(5, "0.11.0 must refuse it");
            await UseMandatesAsync(network, clients);
        }
    }

    [PostgresFact]
    public async Task A_newer_PostgreSQL_ledger_is_refused()
    {
        await using SmallNetwork network = new() { Store = postgres.NewLedger() };
        await network.StartBankAsync();
        await network.StopBankAsync();
        postgres.Query($"UPDATE {PostgresAddress.Parse(network.Store).Schema}.writer SET format = 99");

        await network.Awaiting(it => it.StartBankAsync().WaitAsync(SmallNetwork.Patience)).Should()
            .ThrowAsync<StoreFaultException>().WithMessage("*written by a newer version*");
    }

    [PostgresFact]
    public async Task A_PostgreSQL_dump_continues()
    {
        foreach (Release release in Release.All.Where(release => release.Has("postgres.sql")))
        {
            string database = $"release_{release.Version.Replace('.', '_')}";
            postgres.Query($"CREATE DATABASE {database}");
            await using SmallNetwork network = new() { Store = $"{postgres.Server};Database={database}" };
            await using Npgsql.NpgsqlDataSource source = Npgsql.NpgsqlDataSource.Create(network.Store);
            await source.CreateCommand(File.ReadAllText(release.PathOf("postgres.sql"))).ExecuteNonQueryAsync();
            release.Unpack("clean.tar.gz", network.DataDirectory);

            await UseMandatesAsync(network, await ContinueAsync(network, release.Expected("postgres.sql")));

            (await source.CreateCommand("SELECT format FROM blockchain.writer").ExecuteScalarAsync()).Should().Be(5);
        }
    }

    [Theory]
    [MemberData(nameof(Release.OldestAndNewest), MemberType = typeof(Release))]
    public async Task Exports_and_receipts_verify(string version)
    {
        Release release = new(version);
        await ShouldMatchAsync(release.PathOf("export.jsonl"), release.Expected("export.jsonl"));
        ShouldPassPython(release.PathOf("export.jsonl"));
        if (release.Has("receipt.json"))
        {
            JsonNode expected = release.Expected("receipt.json");
            (await ShouldVerifyAsync(release.PathOf("receipt.json")))[0].Finding.Should().ContainAll(
                $"{expected["amount"]}", $"{expected["memo"]}", $"{expected["status"]}, block {expected["index"]} ");
            ShouldPassPython(release.PathOf("receipt.json"));
        }
    }

    [Fact]
    public async Task A_format_2_ledger_is_exported_byte_for_byte_as_0_3_1_did()
    {
        Release release = new("0.3.1");
        using TemporaryFolder folder = new();
        release.Unpack("clean.tar.gz", folder.Path);
        using MemoryStream export = new();

        await Source(folder.File("bank")).ExportAsync(export, default);

        export.ToArray().Should().Equal(File.ReadAllBytes(release.PathOf("export.jsonl")));
    }

    [Fact]
    public async Task A_mixed_chain_serves_new_clients_exports_and_receipts()
    {
        await using SmallNetwork network = new();
        Release.First.Unpack("clean.tar.gz", network.DataDirectory);
        await network.StartBankAsync();
        await SmallNetwork.PayAsync(await network.MemberAsync("dave"), 1, 25);
        LedgerSource bank = Source(network.Bank.Address.ToString());
        string file = Path.Combine(network.DataDirectory, "evidence.json");
        await using (FileStream export = File.Create(file))
        {
            await bank.ExportAsync(export, default);
        }

        (await ShouldVerifyAsync(file))[0].Report!.Transfers.Should().Be(29);
        ShouldPassPython(file);
        Block.Payment[] transfers = [.. await bank.ReadAsync(RawBlocks.Refuse, default)
            .Select(RawBlocks.Decode).OfType<Block.Payment>().ToArrayAsync()];
        int second = Array.FindIndex(transfers, block => block.Key.Seq == 1);
        foreach (Block.Payment block in (Block.Payment[])[transfers[^1], transfers[second - 1], transfers[second]])
        {
            File.WriteAllBytes(file, (await Receipt.MakeAsync(bank, block.Transfer.Id, default)).ToBytes());
            await ShouldVerifyAsync(file);
            ShouldPassPython(file);
        }

        JsonNode receipt = JsonNode.Parse(File.ReadAllText(file))!;
        receipt["transfers"]![0] = receipt["transfers"]![1]!.DeepClone();
        File.WriteAllText(file, receipt.ToJsonString());
        (await Verification.AuditAsync(Source(file), default)).Report!.Holds.Should().BeFalse();
    }

    /// <summary>The option that a reader would get from the operator of this ledger's bank.</summary>
    internal static async Task<string> KeyOptionAsync(string path) =>
        $"--bank-key={(await Verification.AuditAsync(Source(path), default)).BankKey}";

    internal static LedgerSource Source(string text) =>
        LedgerSources.FindOne(text, new DataFolders(AppContext.BaseDirectory));

    /// <summary>The bank's store, and then the folders of the clients.</summary>
    private static string[] SourcesOf(SmallNetwork network) =>
    [
        network.Store ?? Path.Combine(network.DataDirectory, "bank"),
        .. Names.Select(name => Path.Combine(network.DataDirectory, "clients", name)),
    ];

    private static async Task UseMandatesAsync(SmallNetwork network, ClientHost[] clients)
    {
        await network.StartBankAsync();
        await RunningBank.CallAsync(
            new LedgerFolder(Path.Combine(network.DataDirectory, "bank")),
            (bank, _) => AdminCommands.All.Single(command => command.Name == "upgrade")
                .Parse((string[])[])(bank, default),
            string.Empty);
        await SubmitAsync(
            clients[1], new(default, 2, 0, Money.Zero, "", 0) { Terms = new Setting.Allow(1, new Money(1)) });
        await SubmitAsync(
            clients[0], new(default, 2, 1, new(1), "dues", 0) { Terms = new TransferTerms.Collection() });

        await network.StopBankAsync();
        string[] all = SourcesOf(network);
        await ShouldVerifyAsync(all);
        string file = Path.Combine(network.DataDirectory, "export.jsonl");
        await using (FileStream export = File.Create(file))
        {
            await Source(all[0]).ExportAsync(export, default);
        }

        ShouldPassPython(file);

        static async Task SubmitAsync(ClientHost client, Transfer order)
        {
            await SmallNetwork.UntilAsync(client, process => process.Ledger.Format == Block.NewestFormat);
            SubmitResult result = await client.Service.SubmitAsync(order);
            result.Fault.Should().BeNull();
            (await result.Settled.WaitAsync(SmallNetwork.Patience)).Block.Outcome.Should().Be(Outcome.Success);
        }
    }

    private static async Task<ClientHost[]> ContinueAsync(SmallNetwork network, JsonNode expected)
    {
        string[] all = SourcesOf(network);
        string store = all[0];
        LedgerState before = await ShouldMatchAsync(store, expected);
        await ShouldVerifyAsync(all);

        await network.StartBankAsync();
        ClientHost[] clients = await Task.WhenAll(Names.Select(name => network.MemberAsync(name)));
        for (int i = 0; i < clients.Length; i++)
        {
            // The same amount goes round once, after any pending transfer of each client.
            ClientEvent.Settled settled = await SmallNetwork.PayAsync(clients[i], 1 + ((i + 1) % 3), 50);
            settled.Index.Should().BeGreaterThan(before.Count);
        }

        await network.StopBankAsync();
        await ShouldVerifyAsync(all);
        ParallelAudit audit = new();
        await Source(store).AuditAsync(audit, default);
        LedgerState after = audit.Ledger.Ledger;
        after.HashAt(before.Count - 1).Should().Be(before.Head, "no block is rewritten");
        ShouldHaveBalances(after, expected["balancesAfterPending"] ?? expected["balances"]!);
        foreach (JsonNode? pending in expected["pending"]!.AsArray())
        {
            TransferId.TryParse($"{pending!["txid"]}", out TransferId id).Should().BeTrue();
            after.TryFind(id, out long index, out Outcome outcome).Should().BeTrue();
            outcome.Status().Should().Be($"{pending["status"]}");
            Block block = RawBlocks.Decode(
                await Source(store).ReadAsync(RawBlocks.Refuse, default).ElementAtAsync((int)index));
            ((Block.Payment)block).Transfer.Memo.Should().Be($"{pending["memo"]}");
        }

        return clients;
    }

    internal static async Task<LedgerState> ShouldMatchAsync(string source, JsonNode expected)
    {
        ParallelAudit audit = new();
        Blockchain.Core.Audit.AuditReport report = await Source(source).AuditAsync(audit, default);
        LedgerState ledger = audit.Ledger.Ledger;
        report.Fault.Should().BeNull();
        (report.Count, report.Head.ToString()).Should().Be(((long)expected["blocks"]!, $"{expected["head"]}"));
        ShouldHaveBalances(ledger, expected["balances"]!);
        ((long?)expected["transfers"])?.Should().Be(report.Transfers);
        foreach (JsonNode? key in expected["paymentKeys"]?.AsArray() ?? [])
        {
            string signer = $"{key!["kind"]}" == "COLLECTION" ? "to" : "from";
            Transfer paid = ledger.FindPaid((int)key[signer]!, $"{key["paymentKey"]}")!;
            ledger.TryFind(paid.Id, out long index, out _);
            $"{index} {paid.To} {paid.Amount} {paid.Memo}".Should()
                .Be($"{key["index"]} {key["to"]} {key["amount"]} {key["memo"]}");
        }

        return ledger;
    }

    private static void ShouldHaveBalances(LedgerState ledger, JsonNode balances) =>
        ledger.Accounts.Select(account => $"{account.Name} {account.Balance}").Should()
            .BeEquivalentTo(balances.AsObject().Select(pair => $"{pair.Key} {pair.Value}"));

    private static async Task<SourceResult[]> ShouldVerifyAsync(params string[] sources)
    {
        SourceResult[] results =
            await Task.WhenAll(sources.Select(source => Verification.AuditAsync(Source(source), default)));
        results.All(result => result.Report is { Holds: true }).Should()
            .BeTrue(VerificationText.Describe(results, null));
        Verification.FindParting(results).Should().BeNull();
        return results;
    }

    private static void ShouldPassPython(string file)
    {
        if (Python.IsThere)
        {
            (int exit, string output) =
                Python.Run([Repository.PathOf("tests", "models", "verify.py")], File.ReadAllText(file));
            exit.Should().Be(0, output);
        }
    }
}
