using Blockchain.Client.Api;
using Blockchain.Client.Prompt;
using Blockchain.Core.Ledger;

namespace Blockchain.Tests.Client.Copies;

/// <summary>Sends every request to the real application layer in every <see cref="Situation"/>. A seed chooses the
/// request, the history, and when the fault ends.</summary>
public sealed class CopyModelTests
{
    private const int AfterTheAnswer = 120_000;

    [Fact]
    public void Every_command_and_route_is_among_the_requests()
    {
        typeof(Command).Assembly.GetTypes().Where(type => type.IsSubclassOf(typeof(Command)) && !type.IsAbstract)
            .Except(Request.All.Select(request => request.Command?.GetType())).Should().BeEmpty();
        OwnerRoutes.All.Except(Request.All.Where(each => each.Adapter == Adapter.Http).Select(one => one.Route?.Route))
            .Should().BeEmpty();
    }

    [Fact]
    public Task An_answer_is_current_or_marked_or_a_refusal_and_no_unchecked_money_moves() => RunSeedsAsync(
        LongRun.Amount(usual: 0, full: 0, "BLOCKCHAIN_COPY_SEED"),
        LongRun.Amount(usual: 24, full: 2_000, "BLOCKCHAIN_COPY_SEEDS"));

    [Fact]
    [Slow]
    public Task That_holds_for_every_request() => RunSeedsAsync(2_000, 3 * Request.All.Length);

    /// <summary>These go wrong only in some histories, which a short run would miss.</summary>
    [Theory]
    [InlineData("Prompt collect ann 2 --key ann-may", Situation.Downloading)]
    [InlineData("Prompt collect --owed bob-may", Situation.Downloading)]
    [InlineData("Script collect --owed", Situation.CutOff)]
    [InlineData("Script collect ann 2 --key ann-may", Situation.CutOff)]
    [InlineData("Script collect ann 2 --key ann-may --allow-similar", Situation.CutOff)]
    [InlineData("Script collect dues.csv", Situation.CutOff)]
    [InlineData("Http POST /owed/collect {}", Situation.Unaware)]
    [InlineData("Http GET /transfers?key=big", Situation.Downloading)]
    [InlineData("Http GET /transfers?key=0017", Situation.Forked)]
    [InlineData("Http GET /transfers?key=big", Situation.OtherLedger)]
    [InlineData("Script collect --owed", Situation.Diverged)]
    [InlineData("Script statement", Situation.OneShot)]
    [InlineData("Script cancel big", Situation.OneShot)]
    internal Task The_riskiest_requests_get_more_histories(string request, Situation situation) => Task.Run(async () =>
    {
        for (int seed = 0; seed < 20; seed++)
        {
            await RunAsync(seed, situation, Request.All.Single(each => $"{each}" == request));
        }
    });

    // Without the test runner's synchronization context, continuations run inline.
    private static Task RunSeedsAsync(int first, int count) => Task.Run(async () =>
    {
        List<string> failures = [];
        foreach (int seed in Enumerable.Range(first, count))
        {
            // A prime stride reaches every request, and mixes the adapters in a short run.
            Request request = Request.All[seed * 7_919L % Request.All.Length];
            foreach (Situation situation in Enum.GetValues<Situation>()
                .Where(situation => situation != Situation.OneShot || request.Adapter == Adapter.Script))
            {
                if (await Record.ExceptionAsync(() => RunAsync(seed, situation, request)) is { } failure)
                {
                    failures.Add($"seed {seed}, {situation}, {request}: {failure.Message.ReplaceLineEndings(" ")}");
                }
            }
        }

        Assert.True(failures.Count == 0, string.Join('\n', failures));
    });

    private static async Task RunAsync(int seed, Situation situation, Request request)
    {
        using ClubRun club = new(seed);
        club.Enter(situation);
        bool isForked = situation == Situation.Forked;
        int faultMs = new Random((seed * 7) + (int)situation).GetItems([500, 8_000, AfterTheAnswer], 1)[0];
        if (isForked)
        {
            club.Fork();
        }

        Task<Answer> answering = request.SendAsync(club.Application);
        club.Play();
        bool isEarly = club.RunFor(isForked ? AfterTheAnswer : faultMs, () => answering.IsCompleted);
        CheckQueue(club, situation, request);
        if (situation == Situation.OtherLedger)
        {
            club.NowMs.Should().Be(
                AnswerTimeWhenCutOff(seed, request, faultMs), "nobody waits for the blocks of another ledger");
        }

        if (!isForked)
        {
            club.Heal();
            club.Until(() => answering.IsCompleted);
            club.Settle();
        }

        answering.IsCompleted.Should().BeTrue("every wait has a limit");
        Answer answer = await answering;
        if (club.Held.Count > 0)
        {
            await CheckHoldAsync(club, situation, request, answer);
            return;
        }

        // A request that went out before the client had caught up can no longer be withdrawn.
        bool trustsLink = situation is Situation.Unaware or Situation.Restored;
        bool isInWindow = trustsLink && club.Session.HasSentBlindly && !request.IsStrict;
        bool hasBooked = CheckMoney(club, request, isInWindow);
        (answer is { IsError: true, IsPending: false } && hasBooked).Should().BeFalse("a refusal sends nothing");
        if (answer.IsMarked)
        {
            // 'cancel' does not wait for the bank, so a client that has not joined has not caught up either.
            bool skipsCatchUp = situation == Situation.OneShot && request.Command is CancelCommand;
            (HasFault(situation) || skipsCatchUp).Should().BeTrue("a current copy needs no mark");
            answer.IsIncomplete.Should().Be(situation == Situation.Downloading, answer.Marks);
            return;
        }

        (isForked && answer.Body.Contains("SUCCESS")).Should().BeFalse("a fork may have lost that payment");
        bool hasGivenUp = isEarly && HasFault(situation) && (answer.IsUnavailable || answer.IsPending);

        // The prompt shows a member's blocks without asking the bank, so only a lost link marks them.
        bool isUnasked =
            trustsLink && request is { Adapter: Adapter.Prompt, Command: ChainCommand or HistoryCommand };
        if (!hasGivenUp && !isInWindow && !isUnasked)
        {
            Answer current = await AskCurrentCopyAsync(seed, situation, request);
            Assert.True(answer.Facts == current.Facts, $"unmarked [{answer.Facts}], but current [{current.Facts}]");
        }
    }

    /// <summary>Only a prompt takes an order before the copy has the account's earlier payments, which then look like
    /// those of another device.</summary>
    private static async Task CheckHoldAsync(ClubRun club, Situation situation, Request request, Answer answer)
    {
        (situation, request.Adapter).Should().Be((Situation.Downloading, Adapter.Prompt));
        (answer.IsPending || answer.Body.Contains("held for review")).Should().BeTrue(answer.Body);
        await club.Session.SendHeldAsync(club.Held.Single().Id);
        club.Settle();
        CheckMoney(club, request, isInWindow: false).Should().BeTrue("its owner can still send it");
    }

    private static bool HasFault(Situation situation) => situation is not (Situation.Current or Situation.OneShot);

    private static long AnswerTimeWhenCutOff(int seed, Request request, int limitMs)
    {
        using ClubRun twin = new(seed);
        twin.Enter(Situation.CutOff);
        Task<Answer> answering = request.SendAsync(twin.Application);
        twin.Play();
        twin.RunFor(limitMs, () => answering.IsCompleted);
        return twin.NowMs;
    }

    /// <summary>What may be queued while the fault lasts, and what must be.</summary>
    private static void CheckQueue(ClubRun club, Situation situation, Request request)
    {
        List<Transfer> queued = club.Session.Stored;
        bool hasRetry = queued.Exists(club.Model.IsRetry);
        if (situation == Situation.Downloading)
        {
            (hasRetry || (request.IsList && queued.Count > 0)).Should().BeFalse("its checks need a whole copy");
        }
        else if (HasFault(situation))
        {
            (hasRetry && request.IsStrict).Should().BeFalse("a strict retry needs a current copy");
        }

        bool isSingle = request.Text is "t cy 1" or "withdraw 1" or "collect bob 1 --key new";
        if (situation == Situation.CutOff && request.Adapter == Adapter.Prompt && isSingle)
        {
            queued.Should().ContainSingle("a single transfer is queued offline");
        }
    }

    /// <returns>Whether anything has reached the ledger.</returns>
    private static bool CheckMoney(ClubRun club, Request request, bool isInWindow)
    {
        bool hasBooked = false;
        foreach (Transfer transfer in club.Session.Stored)
        {
            bool isForbidden = club.Model.Forbids(transfer, request);
            if (!club.Ledger.TryFind(transfer.Id, out _, out Outcome outcome))
            {
                (isForbidden || club.Session.HasSeenFork).Should().BeTrue("only a held retry is withdrawn");
                continue;
            }

            hasBooked = true;
            club.Session.Rechecks.Find(transfer.Id).Should().BeNull("what was booked must not be reported as held");
            if (outcome == Outcome.Success)
            {
                (isForbidden && !isInWindow).Should().BeFalse($"{transfer.PaymentKey} must not be paid twice");
                club.Model.Apply(transfer).Should().BeTrue("the books allow what was paid");
            }
        }

        club.Ledger.Accounts.ToDictionary(account => account.Name, account => account.Balance.Minor / 100m)
            .Should().Equal(club.Model.Books.Balances);
        return hasBooked;
    }

    private static Task<Answer> AskCurrentCopyAsync(int seed, Situation situation, Request request)
    {
        using ClubRun twin = new(seed);
        twin.Enter(situation);
        twin.Play();
        twin.Heal();
        twin.Settle();
        Task<Answer> answering = request.SendAsync(twin.Application);
        twin.Until(() => answering.IsCompleted);
        return answering;
    }
}
