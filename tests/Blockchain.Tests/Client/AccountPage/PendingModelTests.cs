using Blockchain.Client.AccountPage;
using Blockchain.Client.Application;

namespace Blockchain.Tests.Client.AccountPage;

/// <summary>A member uses two devices in a seeded order. No stored payment is sent unasked after the account has paid
/// elsewhere, and none disappears unreported.</summary>
public sealed class PendingModelTests
{
    private const int Steps = 16;

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, LongRun.Amount(4, 4, "BLOCKCHAIN_PENDING_SEEDS"))];

    [Slow]
    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task A_pending_payment_is_paid_once_canceled_or_shown_for_review(int seed)
    {
        await using Household home = await Household.StartAsync();
        Run run = new(home, new Random(seed));

        for (int step = 0; step < Steps; step++)
        {
            await run.StepAsync();
        }

        await run.FinishAsync();
    }

    /// <param name="PaidBefore">How many payments the account had made when the member last asked for this one.</param>
    private sealed record Order(string Id, PageDevice Device, int PaidBefore, bool IsCanceled = false);

    private sealed class Run(Household home, Random random)
    {
        private readonly Dictionary<string, Order> _orders = [];
        private readonly List<string> _log = [];

        public async Task StepAsync()
        {
            PageDevice device = random.Next(2) == 0 ? home.Phone : home.Tablet;
            PageState state = await OpenAsync(device);
            foreach (HeldEntry held in state.Running!.Account!.Held.Where(_ => random.Next(3) == 0))
            {
                await DecideAsync(device, held, isSent: random.Next(2) == 0);
            }

            int choice = random.Next(8);
            _log.Add($"{device} {choice}");
            await (choice switch
            {
                0 or 1 => EnterAsync(device),
                2 or 3 or 4 => PayWhileBlockedAsync(device, device.CloseAsync),
                5 => PayWhileBlockedAsync(device, () => SuspendAsync(device)),
                _ => home.ReplaceKeyAsync(device),
            });
            if (device.IsOpen)
            {
                await CheckAsync(device, await device.RestAsync());
            }
        }

        /// <summary>Whatever is still held is sent, and must then be paid.</summary>
        public async Task FinishAsync()
        {
            foreach (PageDevice device in (PageDevice[])[home.Phone, home.Tablet])
            {
                foreach (HeldEntry held in (await OpenAsync(device)).Running!.Account!.Held)
                {
                    await DecideAsync(device, held, isSent: true);
                }
            }

            (await home.PaidAsync()).Should().BeEquivalentTo(
                _orders.Where(each => !each.Value.IsCanceled).Select(each => each.Key), string.Join("; ", _log));
        }

        private async Task<PageState> OpenAsync(PageDevice device)
        {
            PageState state = await home.VisitAsync(device);
            await CheckAsync(device, state);
            if (state.Stopped is { } stopped)
            {
                stopped.Cause.Should().Be("invalid-key");
                _log.Add($"{device} starts over");
                state = await home.RestoreAsync(device);
                await CheckAsync(device, state);
            }

            return state;
        }

        private async Task EnterAsync(PageDevice device)
        {
            (string memo, int paid) = ($"payment-{_orders.Count}", (await home.PaidAsync()).Length);
            _orders[memo] = new Order(await Household.PayAsync(device, memo), device, paid);
        }

        private async Task PayWhileBlockedAsync(PageDevice device, Func<Task> interrupt)
        {
            await home.BlockAsync();
            for (int count = random.Next(1, 3); count > 0; count--)
            {
                await EnterAsync(device);
            }

            await interrupt();
            await home.UnblockAsync();
        }

        private async Task SuspendAsync(PageDevice device)
        {
            await home.Site.AdminAsync("suspend", "maria");
            PageState state = await device.UntilAsync(each => each.Stopped is not null);
            await CheckAsync(device, state);
            foreach (AccountEntry entry in state.Stopped!.Payments.Select(each => each.Entry).Take(random.Next(2)))
            {
                await device.CallAsync($"DELETE /page/stopped/maria/{entry.Id}");
                _orders[entry.Memo] = _orders[entry.Memo] with { IsCanceled = true };
            }

            await device.CloseAsync();
            await home.Site.AdminAsync("resume", "maria");
        }

        private async Task DecideAsync(PageDevice device, HeldEntry held, bool isSent)
        {
            held.CanSend.Should().BeTrue();
            (string id, string memo) = (held.Entry.Id!, held.Entry.Memo);
            _log.Add($"{device} {(isSent ? "sends" : "cancels")} {memo}");
            _orders[memo] = _orders[memo] with { PaidBefore = (await home.PaidAsync()).Length, IsCanceled = !isSent };
            await device.CallAsync(isSent ? $"POST /page/held/{id}" : $"DELETE /transfers/{id}");
            await CheckAsync(device, await device.RestAsync());
        }

        private async Task CheckAsync(PageDevice device, PageState state)
        {
            string[] paid = await home.PaidAsync();
            string log = string.Join("; ", _log);
            foreach ((int place, string memo) in paid.Index())
            {
                Order order = _orders[memo];
                order.IsCanceled.Should().BeFalse($"{memo} is paid, after {log}");
                paid[order.PaidBefore..place].Where(other => _orders[other].Device != order.Device)
                    .Should().BeEmpty($"{memo} must not be sent unasked after a payment elsewhere, after {log}");
            }

            IEnumerable<AccountEntry> shown =
                state.Stopped?.Payments.Where(each => !each.IsLost).Select(each => each.Entry)
                ?? state.Running!.Account!.Held.Select(each => each.Entry);
            shown.Select(entry => entry.Memo).Except(paid).Should().BeEquivalentTo(
                _orders.Where(each => each.Value.Device == device && !each.Value.IsCanceled).Select(each => each.Key)
                    .Except(paid),
                $"the {device} must show each of its unpaid payments, after {log}");
        }
    }
}
