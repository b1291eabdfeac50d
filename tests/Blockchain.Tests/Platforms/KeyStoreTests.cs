using System.Collections.Concurrent;
using System.Net;
using System.Security.Cryptography.X509Certificates;
using Blockchain.Bank.Store;
using Blockchain.Cli;
using Blockchain.Cli.Ledgers;
using Blockchain.Cli.Verbs;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting;
using Blockchain.Client.Service;
using Blockchain.Core.Protocol.Client;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Client;
using Blockchain.Tests.Scenarios.Operations;
using Blockchain.WebUi;
using PublicKey = Blockchain.Core.Bytes.PublicKey;

namespace Blockchain.Tests.Platforms;

/// <summary>On Windows and macOS, a private key stays on disk until its certificate is disposed of. Each test reads a
/// bank with a member's key, because the member's invitation has been revoked.</summary>
public sealed class KeyStoreTests : IAsyncLifetime
{
    private readonly ConcurrentQueue<X509Certificate2> _certificates = [];
    private Site _site = null!;
    private PublicKey _member;

    private string Home => _site.PathOf("home");

    private string Bank => _site.Invitation!.GetLeftPart(UriPartial.Authority);

    public async ValueTask InitializeAsync()
    {
        _site = await Site.StartAsync();
        ClientOptions options = new() { Bank = _site.Invitation, Name = "alice", DataDirectory = Home };
        ClientHost alice = await ClientHost.StartAsync(options, null, default);
        await SmallNetwork.UntilAsync(alice, process => process.Phase == ClientPhase.Member);
        await Site.QuitAsync(alice);
        using KeyPair key = ClientFolder.ReadKeysOf(ClientFolder.PathOf(Home, "alice"));
        _member = key.PublicKey;
        KeyPair.Certified += Record;
    }

    public async ValueTask DisposeAsync()
    {
        KeyPair.Certified -= Record;
        await _site.DisposeAsync();
    }

    [Slow]
    [Theory]
    [InlineData("verify BANK", 0)]
    [InlineData("diff BANK BANK", 0)]
    [InlineData("export BANK --output OUT", 0)]
    [InlineData("statement alice BANK --output OUT", 0)]
    [InlineData("report BANK --output OUT", 0)]
    [InlineData("receipt 01a2134a882a71018e6e96dd9137edb3 BANK", 1)]
    public async Task A_command_disposes_of_the_key(string command, int exitCode)
    {
        Revoke();
        IEnumerable<string> words =
            command.Split(' ').Select(word => word.Replace("BANK", Bank).Replace("OUT", _site.PathOf("out")));

        (await CommandLine.RunAsync([.. words, "--data", Home])).Should().Be(exitCode);

        ShouldAllBeDisposed();
    }

    [Fact]
    public async Task The_search_for_a_member_disposes_of_the_key()
    {
        Revoke();

        (await KnownBanks.FindAccessAsync(new Uri("https://127.0.0.1:1"), new DataFolders(Home), default))
            .Key.Should().BeNull();

        ShouldAllBeDisposed();
    }

    [Fact]
    public async Task The_web_UI_disposes_of_a_key_that_it_loads_later()
    {
        UiOptions asked = new()
        {
            Bank = new Uri(Bank),
            Listen = new IPEndPoint(IPAddress.Loopback, 0),
            Node = new Uri($"http://127.0.0.1:{IntegrationTests.Support.Ports.Free()}"),
        };
        UiOptions? found = await WatchedBank.FindAsync(asked, true, new DataFolders(Home), default);
        found!.Key?.Dispose();
        Revoke();

        await using (UiHost ui = await UiHost.StartAsync(found with { Key = null }, null, default))
        {
            await ui.WaitUntilSubscribedAsync([0], default).WaitAsync(SmallNetwork.Patience);
        }

        ShouldAllBeDisposed();
    }

    private void Revoke() => new Invitation(_site.Folder).Replace(_site.Invitation!);

    private void Record(PublicKey key, X509Certificate2 certificate)
    {
        if (key == _member)
        {
            _certificates.Enqueue(certificate);
        }
    }

    private void ShouldAllBeDisposed() =>
        _certificates.Select(each => each.Handle == IntPtr.Zero).Should().NotBeEmpty().And.NotContain(false);
}
