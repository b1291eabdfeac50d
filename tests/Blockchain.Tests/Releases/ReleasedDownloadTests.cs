using System.IO.Compression;
using System.Text.Json.Nodes;
using Blockchain.Cli.Ledgers;
using Blockchain.Client;
using Blockchain.Client.AccountPage;
using Blockchain.Client.Hosting;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Client;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Releases;

/// <summary>A client and a claim of 0.8.0 that were killed in their first download.</summary>
public sealed class ReleasedDownloadTests : IAsyncLifetime
{
    private static readonly Release Release = new("0.8.0");
    private readonly JsonNode _expected = Release.Expected("download-killed.tar.gz");
    private readonly Site _site = new();

    public async ValueTask InitializeAsync()
    {
        Release.Unpack("download-killed.tar.gz", _site.Data);
        await ReleasedLedgerTests.ShouldMatchAsync(_site.Folder.Path, _expected);
        await _site.StartBankAsync();
    }

    public async ValueTask DisposeAsync() => await _site.DisposeAsync();

    [Fact]
    public async Task A_partial_copy_is_incomplete_until_its_client_has_caught_up()
    {
        JsonNode partial = _expected["partial"]!;
        string folder = _site.PathOf($"{partial["path"]}");
        (await ReadCaveatAsync(folder)).Should()
            .Match($"*incomplete*{partial["blocks"]} of at least {partial["target"]} blocks");
        byte[] records = (byte[])(await AccountExports.ReadAsync(_site.Data, "nia", "evidence")).Body!;
        await ZipFile.ExtractToDirectoryAsync(new MemoryStream(records), _site.PathOf("records"));
        (await ReadCaveatAsync(_site.PathOf("records"))).Should().Contain("incomplete", "saved records keep the mark");

        await PayBobAsync("nia");

        (await ReadCaveatAsync(folder)).Should().BeNull();
        File.Exists(Path.Combine(folder, "incomplete")).Should().BeFalse();
        (await _site.BalancesAsync()).Should().Be("bob 62.00, maria 7.25, alice 35.65, tara 53.35, nia 49.00");
    }

    [Fact]
    public async Task An_unfinished_claim_succeeds_and_only_its_stored_pages_are_deleted()
    {
        PersonalInvitation invitation = Texts.Personal(_site.PathOf("bank/invitations/maria.txt"));
        Directory.GetDirectories(_site.PathOf("downloads")).Should().ContainSingle();
        string unrelated = Directory.CreateDirectory(_site.PathOf("downloads/photos")).FullName;

        using (AccountClaim claim = new(invitation, _site.Data, _site.Invitation))
        {
            await claim.InspectAsync(default);
            await claim.AcceptAsync(default);
        }

        await PayBobAsync("maria");
        Directory.GetFileSystemEntries(_site.PathOf("downloads")).Should().Equal(unrelated);
        (await _site.BalancesAsync()).Should().Be("bob 62.00, maria 6.25, alice 35.65, tara 53.35, nia 50.00");
    }

    private static async Task<string?> ReadCaveatAsync(string folder)
    {
        using ClientFolderSource source = new(Path.GetFileName(folder), folder);
        return (await VerifiedLedger.AuditAsync(source, null, default)).Caveat;
    }

    private async Task PayBobAsync(string name)
    {
        ClientHost client = await _site.MemberAsync(name);
        await SmallNetwork.PayAsync(client, to: 1, 1_00);
        await Site.QuitAsync(client);
    }
}
