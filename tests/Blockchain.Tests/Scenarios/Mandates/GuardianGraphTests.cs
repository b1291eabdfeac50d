using Blockchain.Bank.Contracts;
using Blockchain.Client;
using Blockchain.Core.Ledger;
using Blockchain.Tests.Scenarios.Bookkeeping;
using Blockchain.Tests.Scenarios.Import;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Mandates;

[Slow]
public sealed class GuardianGraphTests
{
    private const int First = 4;
    private const int Accounts = 6;

    // The ledger's own rules decide here: the attacker approves and rotates keys until nothing more succeeds.
    [Fact]
    public void The_warnings_name_exactly_those_who_can_carry_out_a_takeover()
    {
        int chains = 0;
        for (int seed = 0; seed < 25; seed++)
        {
            LedgerState ledger = Generate(seed).State;
            TakeoverRisk[] risks = new GuardianGraph(ledger).Assess();
            int[] open = [.. ledger.Accounts.Skip(First - 1).Where(each => !each.IsClosed).Select(each => each.Id)];
            int[] unclaimed = [.. open.Where(id => ledger.Find(id)!.IsManaged)];

            ledger.Accounts.Where(each => risks[each.Id - 1].IsOpenToTreasurer).Select(each => each.Id)
                .Should().BeEquivalentTo(Attack(seed, unclaimed), $"of seed {seed}");
            foreach (Account taker in open.Select(id => ledger.Find(id)!))
            {
                int[] hidden = [.. Attack(seed, [taker.Id]).Where(id => ledger.Find(id)!.Mandate.Guardians
                    is var guardians && !(guardians.Threshold == 1 && guardians.Members.Contains(taker.Id)))];
                ledger.Accounts.Where(each => risks[each.Id - 1].Takers.Contains(taker.Name)).Select(each => each.Id)
                    .Should().BeEquivalentTo(hidden, $"of {taker.Name} in seed {seed}");
                chains += hidden.Length;
            }
        }

        chains.Should().BeGreaterThan(25);
    }

    [Fact]
    public async Task A_chain_through_a_claimed_guardian_is_shown_wherever_guardians_are()
    {
        await using Club club = await Club.StartAsync();
        Site site = club.Site;
        await site.ImportAsync();
        await Import.Club.ClaimAsync(site.InvitationOf("bob"), site.Data);

        ClaimTerms terms = (await Import.Club.ClaimAsync(site.InvitationOf("maria"), site.Data))!;

        string[] warnings =
            ["the treasurer can replace the key of maria through its guardians (club, bob)", "club alone can replace"];
        terms.IsRecoverableByTreasurer.Should().BeTrue();
        string.Join('\n', terms.Risk.Describe()).Should().ContainAll(warnings);
        await club.JoinAsync("maria");
        (await club.RunAsync("maria", "mandate")).Should().ContainAll(warnings);
        (await club.RunAsync("maria", "guardians 1 bob --dry-run")).Should().ContainAll(
            "the treasurer can take over bob", "the key of maria through its guardians (bob)", "club alone");
        (await club.RunAsync("maria", "allow bob 1")).Should().Contain("the treasurer can take over bob");
        (await site.AdminAsync("status")).Lines[^2].Should().Match("*maria*treasurer can take it*club alone can*");

        await Import.Club.ClaimAsync(site.InvitationOf("club"), site.Data);
        AccountStatusDto maria = (await site.StatusAsync()).Accounts[1];
        maria.RecoverableByTreasurer.Should().BeFalse();
        maria.RecoverableBy.Should().Equal("club");
        (await club.RunAsync("maria", "guardians none; mandate")).Should().NotContain("warning");
    }

    [Fact]
    public async Task In_the_sample_list_of_the_manual_only_the_first_claim_is_open_to_the_treasurer()
    {
        string csv = File.ReadAllText(Repository.PathOf("docs", "bookkeeping.md"))
            .Split("### The list of members")[1].Split("```")[1]["csv".Length..].Trim();
        await using Site site = await Site.StartAsync();
        await site.ImportAsync(csv);

        ClaimTerms first = (await Import.Club.ClaimAsync(site.InvitationOf("bob"), site.Data))!;
        await Import.Club.ClaimAsync(site.InvitationOf("maria"), site.Data);

        first.IsRecoverableByTreasurer.Should().BeTrue();
        (await site.StatusAsync()).Accounts
            .Should().OnlyContain(each => !each.RecoverableByTreasurer && each.RecoverableBy!.Length == 0);
    }

    private static SampleBooks Generate(int seed)
    {
        Random random = new(seed);
        SampleBooks books = SampleBooks.InFormat4();
        int[] ids = [.. Enumerable.Range(First, Accounts)];
        books.ChangeView([], [.. ids.Select(id =>
        {
            int[] members = [.. ids.Where(other => other != id && random.Next(3) == 0)];
            int threshold = members.Length == 0 ? 0 : random.Next(1, members.Length + 1);
            return books.Imported(new OpeningTerms(id, default, default, "", new(threshold, [.. members]), null));
        })]);
        books.ChangeView([.. ids.Where(_ => random.Next(4) > 0).Select(id => books.Rotation(id, books.NewKey()))]);
        if (random.Next(3) == 0)
        {
            books.Order(new OperatorOrder.Close(ids[random.Next(Accounts)]));
        }

        return books;
    }

    /// <returns>The accounts that get a key of the attacker's.</returns>
    private static List<int> Attack(int seed, int[] start)
    {
        SampleBooks books = Generate(seed);
        List<int> held = [.. start];
        while (Enumerable.Range(First, Accounts).Except(held).FirstOrDefault(TryTake) is > 0 and var taken)
        {
            held.Add(taken);
        }

        return held[start.Length..];

        bool TryTake(int ward)
        {
            Account account = books.State.Find(ward)!;
            int[] guardians = [.. held.Intersect(account.Mandate.Guardians.Members)];
            if (guardians.Length == 0)
            {
                return false;
            }

            Setting.ApproveKey approval = new(ward, books.NewKey());
            Array.ForEach(guardians, guardian => books.Pay(books.Set(guardian, approval)));
            if (!account.Mandate.IsApproved(approval))
            {
                return false;
            }

            books.ChangeView([new NewKey(ward, approval.Key, default)]);
            return true;
        }
    }
}
