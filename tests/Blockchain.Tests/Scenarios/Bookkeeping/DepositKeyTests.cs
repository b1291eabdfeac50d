using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Bookkeeping;

public sealed class DepositKeyTests
{
    [Fact]
    public async Task Keys_are_compared_as_text_and_only_allow_similar_overrides_a_guess()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        await site.MemberAsync("alice");

        foreach ((string command, string expected) in new[]
        {
            ("1 --key 2026.1", "new"), ("1 --key 2026.10", "new"), ("1 --key 02026.1", "new"),
            ("1 --key 2026.10", "replayed"), ("1 --key 2026.10 --allow-similar", "replayed"),
            ("2 --key 2026.1 --allow-similar", "payment-key-used"), ("1 memo --key 2026.1", "payment-key-used"),
            ("1 --key märz", "new"), ("1 --key MÄRZ", "key-lookalike"), ("2 --key März", "new"),
            ("1 --key MÄRZ --yes", "key-lookalike"), ("1 --key MÄRZ --allow-similar", "new"),
            ("1 --key ma\u0308rz --allow-similar", "key-lookalike"), ("1", "new"), ("1", "new"),
        })
        {
            (await DepositAsync(command)).Should().Be(expected, command);
        }

        (await site.BalancesAsync()).Should().Be("alice 19.00");

        async Task<string> DepositAsync(string command)
        {
            try
            {
                object result = (await site.AdminAsync(["deposit", "alice", .. command.Split(' ')])).Json;
                return ((BookingDto)result).Changed ? "new" : "replayed";
            }
            catch (ApiException refused)
            {
                return refused.Type[ProblemTypes.Prefix.Length..];
            }
        }
    }
}
