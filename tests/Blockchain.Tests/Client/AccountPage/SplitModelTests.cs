using Blockchain.Client.AccountPage;
using Blockchain.Client.Application;
using Blockchain.Infrastructure.Http;
using Blockchain.Payments;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Client.AccountPage;

/// <summary>Three members with two devices each split bills and collect dues, through the account page's routes. A
/// request whose reply is lost is cut off at once, and repeated on either device. No share is paid twice, no debt
/// vanishes, and every device shows the debts of the model.</summary>
public sealed class SplitModelTests
{
    private const int Steps = 30;

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, LongRun.Amount(4, 4, "BLOCKCHAIN_SPLIT_SEEDS"))];

    [Slow]
    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Each_share_is_paid_once_or_forgiven_or_still_owed(int seed)
    {
        await using Site site = await Site.StartAsync();
        await using Member ann = new("ann", site), ben = new("ben", site), cy = new("cy", site);
        Run run = new([ann, ben, cy], site, new Random(seed));
        await run.StartAsync();

        for (int step = 0; step < Steps; step++)
        {
            await run.StepAsync();
        }

        await run.CheckEveryDeviceAsync();
    }

    [Slow]
    [Fact]
    public async Task A_stranded_split_is_held_once_the_bill_has_been_split_on_another_device()
    {
        await using Household home = await Household.StartAsync();
        await home.VisitAsync(home.Phone);
        await home.BlockAsync();
        await SplitAsync(home.Phone, 1);
        await home.Phone.UntilAsync(state => state.Running!.Account!.PendingCount == 1);
        await home.Phone.CloseAsync();
        await home.UnblockAsync();
        await home.VisitAsync(home.Tablet);
        await SplitAsync(home.Tablet, 2);
        await home.Tablet.RestAsync();

        RunningState phone = (await home.VisitAsync(home.Phone)).Running!;

        (phone.Account!.HeldCount, phone.Owed!.OwedCount).Should().Be((1, 1));
        ((ListAnswer)(await SplitAsync(home.Phone, 1))!).Errors.Should().ContainMatch("Overview holds shares*");

        static Task<object?> SplitAsync(PageDevice device, int id) => device.CallAsync(
            "POST /page/split",
            new { name = $"split-{id:x16}", memo = "Tea", shares = new[] { new { payer = "omar", amount = "3" } } });
    }

    [Slow]
    [Fact]
    public async Task Dues_that_a_file_has_asked_for_under_the_same_name_are_not_asked_for_again()
    {
        await using Household home = await Household.StartAsync();
        await home.VisitAsync(home.Phone);
        await home.Phone.CallAsync(
            "POST /collections", new { payer = "omar", amount = "3", key = "dues-2027-01:omar:1" });
        await home.Phone.RestAsync();

        await home.Phone.CallAsync(
            "POST /page/split",
            new { name = "dues-2027-01", memo = "Dues", shares = new[] { new { payer = "omar", amount = "3" } } });

        (await home.Phone.RestAsync()).Running!.Owed!.OwedTotal.Should().Be("3.00");
    }

    [Slow]
    [Fact]
    public async Task A_share_is_not_paid_if_its_payer_expects_another_amount()
    {
        await using Site site = await Site.StartAsync();
        await using Member ann = new("ann", site), ben = new("ben", site);
        await ann.JoinAsync();
        await ben.JoinAsync();
        await ann.Device.CallAsync("POST /collections", new { payer = "ben", amount = "3", key = "tea" });
        await ann.Device.RestAsync();

        ApiResponse answer =
            await ben.Device.SendAsync("POST /owed/pay", new { collector = "ann", row = "tea", amount = "2" });

        $"{answer.Body}".Should().Contain("ann asks for 3.00, not 2.00");
    }

    private sealed class Share(Member collector, Member payer, string name, decimal amount)
    {
        public Member Collector => collector;

        public Member Payer => payer;

        public string Name => name;

        public string Key => $"{name}:{payer}";

        public decimal Amount => amount;

        public string State { get; set; } = "OWED";

        /// <summary>The ID of the payer's own payment, until it is refunded.</summary>
        public string? Payment { get; set; }
    }

    private sealed class Member(string name, Site site) : IAsyncDisposable
    {
        private readonly PageDevice[] _devices = [new("phone"), new("laptop")];
        private string _text = null!;

        public decimal Balance { get; set; } = 10;

        public bool HasGivenAllowances { get; set; }

        public PageDevice Device => _devices[0];

        public async Task JoinAsync()
        {
            Device.Launch();
            await Device.CallAsync("POST /page/join", new { invitation = $"{site.Invitation}", name });
            await Device.RestAsync();
            _text = (string)(await Device.CallAsync("GET /page/export?kind=text"))!;
        }

        /// <param name="isLost">Whether the other device has lost its files, and starts from the first backup.</param>
        public async Task SwitchAsync(bool isLost)
        {
            await Device.CloseAsync();
            Array.Reverse(_devices);
            if (isLost || !Directory.Exists(Path.Combine(Device.Data, "clients")))
            {
                await Device.DisposeAsync();
                (_devices[0] = new("replacement")).Launch();
                await Device.CallAsync(
                    "POST /page/restore-text", new { text = _text, invitation = $"{site.Invitation}" });
            }
            else
            {
                Device.Launch();
                await Device.CallAsync("POST /page/open", new { name });
            }

            foreach (var held in (await Device.RestAsync()).Running!.Account!.Held)
            {
                // The worst that a member can do with what was left on this device.
                await Device.CallAsync($"POST /page/held/{held.Entry.Id}");
                await Device.RestAsync();
            }
        }

        public override string ToString() => name;

        public async ValueTask DisposeAsync()
        {
            await _devices[0].DisposeAsync();
            await _devices[1].DisposeAsync();
        }
    }

    private sealed class Run(Member[] members, Site site, Random random)
    {
        private readonly List<Share> _shares = [];
        private readonly List<string> _log = [];

        private string Log => string.Join("; ", _log);

        public async Task StartAsync()
        {
            foreach (Member member in members)
            {
                await member.JoinAsync();
            }
        }

        public async Task StepAsync()
        {
            Member member = Any(members);
            Share[] owed = [.. _shares.Where(share => share.State == "OWED")];
            Share[] paid = [.. _shares.Where(share => share.Payment is not null)];
            await (random.Next(12) switch
            {
                0 or 1 or 2 when owed.Length > 0 => PayAsync(Any(owed)),
                3 when owed.Length > 0 => EndAsync(Any(owed), random.Next(2) == 0 ? "FORGIVE" : "MARK_PAID"),
                4 when paid.Length > 0 => RefundAsync(Any(paid)),
                5 when _shares.Count > 0 && Any([.. _shares]) is var old => SplitAsync(old.Collector, old.Name),
                6 or 7 => SplitAsync(member, $"dues-2027-0{random.Next(1, 3)}"),
                8 => member.SwitchAsync(isLost: random.Next(2) == 0),
                9 when member == members[0] => AllowAsync(member),
                _ => SplitAsync(member, $"split-{random.NextInt64():x16}"),
            });
            await CheckAsync(Any(members));
        }

        public async Task CheckEveryDeviceAsync()
        {
            foreach (Member member in members.Concat(members))
            {
                await member.SwitchAsync(isLost: false);
                await CheckAsync(member);
            }
        }

        private T Any<T>(T[] all) => all[random.Next(all.Length)];

        private async Task SplitAsync(Member collector, string name)
        {
            Share[] asked =
            [
                .. members.Where(each => each != collector && (each == members[0] || random.Next(4) > 0))
                    .DefaultIfEmpty(members[1])
                    .Select(payer => new Share(collector, payer, name, random.Next(1, 30) / 100m)),
            ];
            object[] shares = [.. asked.Select(share => new { payer = $"{share.Payer}", amount = $"{share.Amount}" })];
            await SendAsync(collector, "POST /page/split", new { name, memo = "Tea", shares });
            foreach (Share wanted in asked)
            {
                Share share = _shares.Find(each => each.Collector == collector && each.Key == wanted.Key) ?? wanted;
                _shares.AddRange(share == wanted ? [share] : []);
                if (share is { State: "OWED", Payer.HasGivenAllowances: true })
                {
                    Move(share, "PAID", share.Amount);
                }
            }
        }

        private async Task PayAsync(Share share)
        {
            object order = new { collector = $"{share.Collector}", row = share.Key };
            share.Payment = ((Payment)(await SendAsync(share.Payer, "POST /owed/pay", order))!).Id;
            Move(share, "PAID", share.Amount);
        }

        private async Task EndAsync(Share share, string state)
        {
            string route = state == "FORGIVE" ? "POST /owed/forgive" : "POST /owed/paid";
            await SendAsync(share.Collector, route, new { row = share.Key });
            share.State = state;
        }

        private async Task RefundAsync(Share share)
        {
            // A copy that is left on a device would pay the reopened share, as its owner has asked.
            await share.Payer.SwitchAsync(isLost: false);
            await share.Collector.SwitchAsync(isLost: false);
            await SendAsync(share.Collector, "POST /refunds", new { original = share.Payment, key = share.Payment });
            share.Payment = null;
            Move(share, "OWED", -share.Amount);
        }

        private async Task AllowAsync(Member payer)
        {
            foreach (Member collector in members.Where(each => each != payer))
            {
                await collector.SwitchAsync(isLost: false);
                await SendAsync(payer, "POST /allowances", new { collector = $"{collector}", amount = "100" });
            }

            payer.HasGivenAllowances = true;
        }

        private static void Move(Share share, string state, decimal amount)
        {
            share.State = state;
            share.Payer.Balance -= amount;
            share.Collector.Balance += amount;
        }

        /// <returns>The answer to a last repetition, once the request has settled.</returns>
        private async Task<object?> SendAsync(Member member, string request, object body)
        {
            _log.Add($"{member} {request} {System.Text.Json.JsonSerializer.Serialize(body)}");
            await member.Device.CallAsync(request, body);
            if (random.Next(3) == 0)
            {
                _log.Add("and repeats it elsewhere");
                await member.SwitchAsync(isLost: random.Next(3) == 0);
                await member.Device.CallAsync(request, body);
            }

            await member.Device.RestAsync();
            object? answer = await member.Device.CallAsync(request, body);
            (answer as ListAnswer)?.Errors.Should().BeEmpty(Log);
            await member.Device.RestAsync();
            return answer;
        }

        private async Task CheckAsync(Member member)
        {
            (await site.BalancesAsync()).Should()
                .Be(string.Join(", ", members.Select(each => $"{each} {each.Balance:0.00}")), Log);
            OwedAnswer shown = (OwedAnswer)(await member.Device.CallAsync("GET /owed"))!;
            shown.Owed.Concat(shown.Claims).Select(row => $"{row.Collector} {row.Key} {row.Amount}").Should()
                .BeEquivalentTo(
                    _shares.Where(share => share.State == "OWED")
                        .Where(share => share.Payer == member || share.Collector == member)
                        .Select(share => $"{share.Collector} {share.Key} {share.Amount:0.00}"),
                    Log);
            foreach (IGrouping<string, Share> split in
                _shares.Where(share => share.Collector == member).GroupBy(share => share.Name))
            {
                ((Asked[])(await member.Device.CallAsync($"GET /page/asked?name={split.Key}"))!)[0].Shares
                    .Select(share => $"{share.Party.Name} {share.State}")
                    .Should().BeEquivalentTo(split.Select(share => $"{share.Payer} {share.State}"), Log);
            }
        }
    }
}
