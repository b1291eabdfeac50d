using Blockchain.Bank.Admin;
using Blockchain.Cli.Verbs;
using Blockchain.Client.Prompt;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure;
using Blockchain.Tests.Scenarios.Import;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Platforms;

/// <summary>Runs alone, because it changes an environment variable.</summary>
[CollectionDefinition(nameof(InvitationTextTests), DisableParallelization = true)]
[Collection(nameof(InvitationTextTests))]
public sealed class InvitationTextTests : IDisposable
{
    private readonly string? _original = Environment.GetEnvironmentVariable(Invocation.Variable);

    public void Dispose() => Environment.SetEnvironmentVariable(Invocation.Variable, _original);

    [Fact]
    public async Task Invitations_do_not_contain_the_path_of_the_banks_program()
    {
        Environment.SetEnvironmentVariable(Invocation.Variable, "treasurer/blockchain");
        await using Site site = await Site.StartAsync();

        await site.ImportAsync();

        File.ReadAllText(site.InvitationFile("maria")).Should().StartWith("blockchain client --claim ");
        InviteVerb.Explain(site.Invitation!).Should().StartWith("blockchain client --bank ");
    }

    [Fact]
    public void Advice_for_this_machine_names_the_running_program()
    {
        Environment.SetEnvironmentVariable(Invocation.Variable, "bin/ledger");

        string fromBank = BankAdmin.DescribeUnknown("maria");

        fromBank.Should().NotContain("bin/ledger", "the bank does not know how its caller was started");
        Invocation.Here(fromBank).Should().Contain("'bin/ledger admin resume maria'");
        StopReason.Of(new ClientEvent.JoinRefused(JoinRefusal.Forked))!.Lines
            .Should().ContainMatch("*'bin/ledger client rejoin'*");
    }

    [Fact]
    public void Advice_names_a_wrapper_once()
    {
        Environment.SetEnvironmentVariable(Invocation.Variable, "sudo blockchain");

        Invocation.Here(Invocation.Here("run blockchain fresh")).Should().Be("run sudo blockchain fresh");
    }
}
