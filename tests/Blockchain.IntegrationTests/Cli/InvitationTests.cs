using Blockchain.Bank;
using Blockchain.Client.Hosting;
using Blockchain.Client.Service;
using Blockchain.Infrastructure.Keys;
using Blockchain.IntegrationTests.Support;
using Blockchain.WebUi;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>The verbs beside a bank with TLS.</summary>
public sealed class InvitationTests : IAsyncLifetime
{
    private readonly TempFolder _folder = new();
    private BankHost _bank = null!;

    public async ValueTask InitializeAsync()
    {
        _bank = BankHost.Build(new BankOptions { DataDirectory = _folder.Path, Listen = "127.0.0.1:0", Tls = true });
        await _bank.StartAsync(default).WaitAsync(ProcessRunner.Patience);
    }

    public async ValueTask DisposeAsync()
    {
        await _bank.DisposeAsync();
        _folder.Dispose();
    }

    [Fact]
    public async Task Invite_shows_the_line_to_paste_until_it_is_replaced()
    {
        string line = $"blockchain client --bank \"{_bank.Invitation}\"";

        (await InProcess.RunAsync(_folder, "invite")).Output.Should().Be(line);
        string next = (await InProcess.RunAsync(_folder, "invite", "--new")).Output;
        next.Should().NotBe(line).And.Contain(_bank.Address.Authority);
        (await InProcess.RunAsync(_folder, "invite")).Output.Should().Be(next);
    }

    [Fact]
    public async Task Invite_says_what_to_do_where_no_bank_can_be_reached()
    {
        using TempFolder empty = new();

        RunResult result = await InProcess.RunAsync(empty, "invite");

        result.ExitCode.Should().Be(1);
        result.Errors.Should().Contain("--allow-remote");
    }

    [Fact]
    public async Task Verify_takes_the_invitation_or_an_address_that_is_known_here_and_never_shows_the_secret()
    {
        using TempFolder elsewhere = new();
        string address = _bank.Address.GetLeftPart(UriPartial.Authority);

        RunResult invited = await InProcess.RunAsync(elsewhere, "verify", _bank.Invitation!.ToString());
        RunResult known = await InProcess.RunAsync(_folder, "verify", address);
        RunResult stranger = await InProcess.RunAsync(elsewhere, "verify", address);

        invited.Output.Should().StartWith($"{address}/: good: ").And.NotContain(Pin.RightOf(_bank.Invitation)!);
        known.Output.Should().StartWith($"{address}: good: ");
        stranger.ExitCode.Should().Be(3);
        stranger.Output.Should().Contain("Use the complete invitation");
    }

    [Fact]
    public async Task Verify_takes_the_address_of_a_client_whose_bank_is_known_here()
    {
        ClientOptions options = new()
        {
            Bank = _bank.Invitation, Name = "alice", DataDirectory = _folder.Path, Tls = true,
        };
        await using ClientHost alice = await ClientHost.StartAsync(options, null, default);
        string address = alice.Address.GetLeftPart(UriPartial.Authority);
        RunResult result = null!;

        await Conditions.UntilAsync(
            async () => (result = await InProcess.RunAsync(_folder, "verify", address)).ExitCode == 0,
            "alice has joined and is verified", ProcessRunner.Patience);

        result.Output.Should().StartWith($"{address}: good: ");
    }

    [Fact]
    public async Task The_pages_show_its_ledger()
    {
        await using UiHost pages = await UiHost.StartAsync(
            new UiOptions { Bank = _bank.Invitation!, Listen = new(System.Net.IPAddress.Loopback, 0) }, null, default);
        using HttpClient http = new();

        (await http.GetStringAsync(new Uri(pages.Address, $"/api/ledger?{pages.Address.Fragment[1..]}")))
            .Should().Contain("\"holder\":0");
    }
}
