using Blockchain.Tests.Client;

namespace Blockchain.Tests.Scenarios.Input;

/// <summary>The payer hears of a commit first, and may tell the payee before the bank has.</summary>
[Slow]
public sealed class PayeeLookupTests
{
    [Theory]
    [InlineData("GET /transfers/{id}")]
    [InlineData("GET /history")]
    [InlineData("statement")]
    [InlineData("dry run")]
    public async Task A_payee_sees_a_payment_as_soon_as_its_payer_does(string route)
    {
        await using HostedPayer alice = new();
        await alice.StartAsync();
        for (int i = 1; i <= 5; i++)
        {
            string id = (await SmallNetwork.PayAsync(alice.Bob, 2, 1_00, $"memo-{i}")).Block.Transfer.Id.ToString();

            bool isSeen = route switch
            {
                "GET /transfers/{id}" => (await alice.Api.GetAsync(id)).Status == "SUCCESS",
                "GET /history" => (await alice.Api.GetHistoryAsync()).Transfers.Count == i,
                "statement" => (await alice.RunAsync("statement")).Output.Contains($"memo-{i}"),
                _ => (await alice.RunAsync($"t bob {10 + i} --dry-run")).Exit == 0,
            };
            isSeen.Should().BeTrue($"payment {i} has succeeded");
        }
    }
}
