using System.Diagnostics;
using Blockchain.Lab.Programs;
using Blockchain.Tests.Platforms;

namespace Blockchain.Tests.Lab;

/// <summary>A grading and its programs share one core, and two gradings never do.</summary>
public sealed class CoreClaimTests
{
    private readonly string _scope = Guid.NewGuid().ToString("N");

    [LinuxFact("core affinity")]
    public void A_program_inherits_the_core_and_the_batch_policy_only_while_the_claim_lasts()
    {
        ResetThread();
        string before = Placement();
        using (CoreClaim claim = new(_scope))
        {
            Placement().Should().Be($"{claim.Core} 3");
        }

        Placement().Should().Be(before).And.EndWith(" 0");
    }

    [LinuxFact("core affinity")]
    public void Each_core_is_taken_once_and_a_grading_without_one_may_run_on_any()
    {
        ResetThread();
        int[] cores = CoreClaim.CurrentCores();

        // Each claim starts on the core of the one before it.
        List<CoreClaim> claims = [.. cores.Select(_ => new CoreClaim(_scope))];
        using (CoreClaim extra = new(_scope))
        {
            claims.Select(claim => claim.Core).Should().BeEquivalentTo(cores);
            extra.Core.Should().BeNull();
            CoreClaim.CurrentCores().Should().Equal(cores);
        }

        claims.ForEach(claim => claim.Dispose());

        // A process that another test is starting holds the claims until its exec.
        SpinWait.SpinUntil(IsOneFree, TimeSpan.FromSeconds(30)).Should().BeTrue();
    }

    /// <summary>A pool thread may have been started by one that another test's grading had placed.</summary>
    private void ResetThread() => new CoreClaim($"{_scope}-reset").Dispose();

    private bool IsOneFree()
    {
        using CoreClaim claim = new(_scope);
        return claim.Core is not null;
    }

    /// <summary>The allowed cores and the scheduling policy of a new program.</summary>
    private static string Placement()
    {
        const string Script =
            "echo $(grep Cpus_allowed_list /proc/$$/status | cut -f2) $(cut -d' ' -f41 /proc/$$/stat)";
        using Process shell = Process.Start(
            new ProcessStartInfo("sh", ["-c", Script]) { RedirectStandardOutput = true })!;
        return shell.StandardOutput.ReadToEnd().Trim();
    }
}
