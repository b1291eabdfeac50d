using System.Text.Json.Nodes;
using Blockchain.Bank.Store;
using Blockchain.Client.Backup;
using Blockchain.Tests.Client;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Releases;

/// <summary>What a browser tab of 0.6.0 and its bank stored, opened without a browser.</summary>
public sealed class ReleasedTabTests : IAsyncLifetime
{
    private static readonly Release Release = new("0.6.0");
    private static readonly JsonNode Expected = Release.Expected("tab.tar.gz");
    private readonly Site _site = new();

    public async ValueTask InitializeAsync()
    {
        Release.Unpack("tab.tar.gz", _site.Data);
        await ReleasedLedgerTests.ShouldMatchAsync(_site.Folder.Path, Expected);
    }

    public async ValueTask DisposeAsync() => await _site.DisposeAsync();

    [Fact]
    public async Task A_revoked_account_and_invitation_stay_revoked()
    {
        new Invitation(_site.Folder).FindWebLink()!.Fragment.Should().Be($"#{Expected["invitation"]}");
        File.WriteAllText(_site.Folder.Invitation, $"http://127.0.0.1/#{Expected["revokedInvitation"]}");

        await _site.StartBankAsync();

        _site.Invitation!.Fragment.Should().Be($"#{Expected["invitation"]}");
        (await _site.StatusAsync()).Accounts.Single(account => account.Revoked).Name.Should().Be("dave");
    }

    [Fact]
    public async Task A_key_backup_restores_its_account()
    {
        await ClientBackupZip.RestoreAsync(File.ReadAllBytes(Release.PathOf("backup-tab.zip")), _site.Data);

        (await PayBobAsync()).Should().Be("alice 15.85, bob 11.00, dave 0.00, omar 4.00, tara 8.15");
    }

    [Fact]
    public async Task The_files_in_IndexedDB_settle_their_pending_transfer()
    {
        JsonNode dump = JsonNode.Parse(File.ReadAllText(Release.PathOf("tab-indexeddb.json")))!;
        Directory.CreateDirectory(_site.PathOf("clients/tara"));
        foreach (JsonNode? chunk in dump["databases"]![0]!["stores"]!["chunks"]!.AsArray())
        {
            // Each file fits into its first chunk.
            string path = $"{chunk!["key"]}".Split("0:/data/")[1];
            File.WriteAllBytes(_site.PathOf(path), Convert.FromBase64String($"{chunk["base64"]}"));
        }

        (await PayBobAsync()).Should().Be("alice 18.07, bob 11.00, dave 0.00, omar 4.00, tara 5.93");
    }

    private async Task<string> PayBobAsync()
    {
        await _site.StartBankAsync();
        await SmallNetwork.PayAsync(await _site.MemberAsync("tara"), 2, 1_00);
        return await _site.BalancesAsync();
    }
}
