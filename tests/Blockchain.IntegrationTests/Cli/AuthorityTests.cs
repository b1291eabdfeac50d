using Blockchain.Bank;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>The operator's <c>suspend</c>, <c>revoke</c> and <c>reinvite</c>, as the manual describes them.</summary>
public sealed class AuthorityTests
{
    [Fact]
    public async Task Each_command_ends_what_it_promises_and_those_affected_are_told()
    {
        using TempFolder office = new(), home = new();
        await using BankHost bank =
            BankHost.Build(new BankOptions { Listen = "127.0.0.1:0", DataDirectory = office.Path, Tls = true });
        await bank.StartAsync(CancellationToken.None);
        await ProcessRunner.RunAsync(
            office, "name,balance,allowance\nclub,0,\nann,7,club 30\n", ["admin", "import", "-"]);
        string leaked = Invitation("ann");

        await ExpectAsync(office, 0, "the old invitation of ann is void", "admin", "reinvite", "ann");
        await ExpectAsync(home, 1, "newer invitation", "client", "--claim", leaked, "--yes");
        await ExpectAsync(home, 0, "ann is now yours", "client", "--claim", Invitation("ann"), "--yes");

        await ExpectAsync(office, 0, "suspended", "admin", "suspend", "ann");
        await ExpectAsync(
            office, 1, "ABORT PAYER_SUSPENDED", "client", "--manage", Invitation("club"), "-c", "collect ann 7");
        await ExpectAsync(office, 0, "may join again", "admin", "resume", "ann");

        await ExpectAsync(home, 0, "7.00 -> 0.00", "client", "--name", "ann", "-c", "withdraw 7 farewell");
        await ExpectAsync(office, 0, "general invitation is replaced", "admin", "close", "ann");
        await ExpectAsync(home, 1, "has revoked its access", "client", "--name", "ann", "-c", "balance all");
        await ExpectAsync(home, 0, "farewell", "statement", "ann", "ann");
        await bank.StopAsync();

        string Invitation(string name) =>
            File.ReadAllText(Path.Combine(office.Path, "bank", "invitations", $"{name}.txt")).Split('"')[^2];
    }

    private static async Task ExpectAsync(TempFolder data, int exitCode, string text, params string[] arguments)
    {
        RunResult result = await ProcessRunner.RunAsync(data, arguments);
        result.ExitCode.Should().Be(exitCode, result.ToString());
        result.ToString().Should().Contain(text);
    }
}
