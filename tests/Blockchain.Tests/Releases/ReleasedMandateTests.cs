using System.Text.Json.Nodes;
using Blockchain.Cli;
using Blockchain.Client;
using Blockchain.Client.Backup;
using Blockchain.Client.Hosting;
using Blockchain.Client.Hosting.Prompt;
using Blockchain.Client.Service;
using Blockchain.Core.Protocol.Client;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Tests.Client;

namespace Blockchain.Tests.Releases;

/// <summary>What releases store from 0.5.0 on: mandates, invitations, key backups and unfinished recoveries.</summary>
public abstract class ReleasedMandateTests(string version) : IAsyncLifetime
{
    private readonly SmallNetwork _network = new();
    private readonly TemporaryFolder _elsewhere = new();

    private Release Release { get; } = new(version);

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await _network.DisposeAsync();
        _elsewhere.Dispose();
    }

    [Fact]
    public async Task Every_mandate_is_as_the_release_showed_it()
    {
        await StartBankAsync();
        ClientHost alice = await _network.MemberAsync("alice");

        foreach ((string name, JsonNode? expected) in Release.Expected("clean.tar.gz")["mandates"]!.AsObject())
        {
            JsonNode found = (await RunAsync(alice, $"mandate {name}"))["mandate"]!;
            expected!.AsObject().Should().OnlyContain(field => JsonNode.DeepEquals(field.Value, found[field.Key]));
        }
    }

    [Fact]
    public async Task A_key_backup_from_the_account_page_restores_its_account()
    {
        await StartBankAsync();

        await ClientBackupZip.RestoreAsync(
            File.ReadAllBytes(Release.PathOf("backup-page.zip")), _elsewhere.Path);

        await ShouldPayFromElsewhereAsync("maria", "-16.26");
    }

    [Fact]
    public async Task An_unfinished_recovery_completes_with_the_last_approval()
    {
        await StartBankAsync();
        Release.Unpack("recovery.tar.gz", _elsewhere.Path);

        await RunAsync(
            await _network.MemberAsync("bob"), $"approve key maria {Release.Expected("recovery.tar.gz")["publicKey"]}");

        await ShouldPayFromElsewhereAsync("maria", "-16.26");
    }

    [Fact]
    public async Task An_unused_invitation_claims_its_account()
    {
        await StartBankAsync();
        string file = Path.Combine(_network.DataDirectory, "bank", "invitations", "omar.txt");

        using (AccountClaim claim = new(Texts.Personal(file), _elsewhere.Path, _network.Bank.Address))
        {
            await claim.InspectAsync(default);
            await claim.AcceptAsync(default);
        }

        await ShouldPayFromElsewhereAsync("omar", "17.99");
    }

    [Theory]
    [InlineData("report.csv", "report")]
    [InlineData("statement.csv", "statement", "alice")]
    public async Task The_export_gives_the_spreadsheets_that_the_release_wrote(string file, params string[] command)
    {
        string key = await ReleasedLedgerTests.KeyOptionAsync(Release.PathOf("export.jsonl"));
        string[] options = ["--format", "csv", "--output", _elsewhere.File(file), key];

        (await CommandLine.RunAsync([.. command, Release.PathOf("export.jsonl"), .. options])).Should().Be(0);

        File.ReadAllLines(_elsewhere.File(file)).Should().Equal(File.ReadAllLines(Release.PathOf(file)));
    }

    private static async Task<JsonNode> RunAsync(ClientHost client, string command)
    {
        await client.Session.SyncAsync();
        using StringReader input = new(command);
        using StringWriter output = new(), errors = new();
        Script script = new(input, output, errors, new ScriptOptions(true, KeepGoing: false));
        (await new LocalTarget(client.Session, script, TimeProvider.System).RunScriptAsync(default))
            .Should().Be(0, $"{output}{errors}");
        return JsonNode.Parse(output.ToString())!;
    }

    private Task StartBankAsync()
    {
        Release.Unpack("clean.tar.gz", _network.DataDirectory);
        return _network.StartBankAsync();
    }

    private async Task ShouldPayFromElsewhereAsync(string name, string balanceAfter)
    {
        ClientOptions options = new() { Bank = _network.Bank.Address, Name = name, DataDirectory = _elsewhere.Path };
        ClientHost client = await _network.ClientAsync(options);
        await SmallNetwork.UntilAsync(client, process => process.Phase == ClientPhase.Member);

        $"{(await RunAsync(client, "t alice 0.01"))["balanceAfter"]}".Should().Be(balanceAfter);
    }

    public sealed class Of050() : ReleasedMandateTests("0.5.0");

    public sealed class Of060() : ReleasedMandateTests("0.6.0")
    {
        [Fact]
        public async Task Unpaid_collections_stay_owed_held_forgiven_or_dismissed()
        {
            await StartBankAsync();

            foreach ((string name, JsonNode? expected) in Release.Expected("clean.tar.gz")["owed"]!.AsObject())
            {
                ClientHost client = await _network.MemberAsync(name);
                (client.Session.Owed!.DismissedBefore > 0).Should().Be(name == "carol");
                if (name == "pia")
                {
                    // alice has forgiven her, which her client now records for everyone.
                    await SmallNetwork.UntilAsync(client, own => own.Ledger.FindPaid(1, "trip:pia:1") is not null);
                    expected!["claims"] = new JsonArray();
                }

                JsonNode found = await RunAsync(client, "owed");
                foreach (JsonNode? row in found["owed"]!.AsArray().Concat(found["claims"]!.AsArray()))
                {
                    // 0.6.0 lacked this field.
                    row!.AsObject().Remove("sent").Should().BeTrue();
                }

                expected!.AsObject().Should().OnlyContain(field => JsonNode.DeepEquals(field.Value, found[field.Key]));
            }
        }

        [Fact]
        public async Task A_replaced_invitation_claims_nothing()
        {
            await StartBankAsync();
            string file = _elsewhere.File("omar.txt");
            File.WriteAllText(file, $"{Release.Expected("clean.tar.gz")["voidInvitations"]!["omar"]}");
            using AccountClaim claim = new(Texts.Personal(file), _elsewhere.Path, _network.Bank.Address);

            await claim.Awaiting(it => it.InspectAsync(default)).Should().ThrowAsync<CliException>()
                .WithMessage("*no longer valid*");
        }
    }
}
