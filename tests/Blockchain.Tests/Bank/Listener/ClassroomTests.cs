using System.Net;
using System.Text.Json;
using Blockchain.Bank.Store;
using Blockchain.Bank.Web;
using Blockchain.Client.AccountPage;
using Blockchain.Client.Hosting;
using Blockchain.Client.Lectures;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Client;

namespace Blockchain.Tests.Bank.Listener;

/// <summary>The bank's part in a lecture, and a phone's.</summary>
[Slow]
public sealed class ClassroomTests : IAsyncLifetime
{
    private static readonly ClassPlan Plan = new("ABC234", Size: 2, Stage: [], DelayResets: 0, Race: null);

    private readonly WebBank _bank = new();
    private readonly Clock _clock = new();
    private readonly HttpClient _http = new();

    public async ValueTask InitializeAsync()
    {
        _bank.Site.BankClock = _clock;
        await _bank.StartAsync();
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await _bank.DisposeAsync();
    }

    [Fact]
    public async Task There_is_a_class_only_while_the_operator_renews_its_plan()
    {
        string admin = $"Authorization: Bearer {Pin.RightOf(AdminCredential.Find(_bank.Site.Folder)!)}";
        using IClassAdmin student = Rest.Connect<IClassAdmin>(_bank.Invited, ClassJson.Default);

        (await WebBank.RefusalOfAsync(student.RenewAsync(Plan, default))).Should().Be("forbidden");
        (await _bank.StatusAsync($"POST {ClassRoutes.Plan}", admin)).Should().Be(404);
        (await PollAsync(null)).Should().BeNull();
        (await IsClassAsync()).Should().BeFalse();
        (await RedeemAsync(Plan.Code)).StatusCode.Should().Be(HttpStatusCode.NotFound);

        (await RenewAsync(Plan)).IsFirst.Should().BeTrue();
        (await RenewAsync(Plan)).IsFirst.Should().BeFalse();
        (await PollAsync(null)).Should().NotBeNull();
        (await IsClassAsync()).Should().BeTrue();
        (await _bank.StatusAsync($"GET {ClassRoutes.Board}")).Should().Be(400, "it needs a key or the invitation");

        _clock.Skipped += Classroom.PlanLease;
        (await PollAsync(null)).Should().BeNull();
        (await IsClassAsync()).Should().BeFalse();
    }

    [Fact]
    public async Task A_bank_that_was_started_for_a_lecture_has_a_class_before_the_first_plan()
    {
        await using WebBank bank = new();
        bank.Options = bank.Options with { IsLecture = true };
        await bank.StartAsync();

        (await IsClassAsync(bank)).Should().BeTrue();
    }

    [Theory]
    [InlineData("ABC234")]
    [InlineData(" abc 234\n")]
    [InlineData("Abc-234")]
    [InlineData("ABC\u00a0234")]
    public async Task The_code_gives_the_invitation_however_it_is_spaced(string typed)
    {
        await RenewAsync(Plan);

        using HttpResponseMessage answer = await RedeemAsync(typed);

        (await answer.Content.ReadFromJsonAsync(ClassJson.Default.CodeAnswer))!.Fragment
            .Should().Be(_bank.Invited.Fragment);
    }

    [Fact]
    public async Task A_missing_code_is_a_bad_request()
    {
        await RenewAsync(Plan);
        using StringContent body = new("{}", null, "application/json");

        (await _http.PostAsync(new Uri(_bank.Listener, ClassRoutes.Code), body)).StatusCode
            .Should().Be(HttpStatusCode.BadRequest);
    }

    [Fact]
    public async Task A_plan_that_lacks_a_field_is_a_bad_request()
    {
        ClassJson lenient = new(new JsonSerializerOptions(JsonSerializerDefaults.Web));
        using IClassAdmin admin = Rest.Connect<IClassAdmin>(AdminCredential.Find(_bank.Site.Folder)!, lenient);
        ClassPlan[] plans =
        [
            Plan with { Code = null! }, Plan with { Stage = null! }, Plan with { Race = new(0, null, true, null!) },
            Plan with { Vote = new(1, null!) }, Plan with { Vote = new(1, new("?", null!)) },
        ];

        foreach (ClassPlan plan in plans)
        {
            (await Assert.ThrowsAsync<ApiException>(() => admin.RenewAsync(plan, default))).Status.Should().Be(400);
        }
    }

    [Fact]
    public void An_answer_without_a_choice_does_not_count_as_the_first() =>
        Assert.Throws<JsonException>(() => JsonSerializer.Deserialize("{\"vote\":1}", MemberJson.Default.ClassAnswer));

    [Fact]
    public async Task Guessing_the_code_is_rate_limited()
    {
        await RenewAsync(Plan);

        HttpResponseMessage[] answers = await Task.WhenAll(
            Enumerable.Range(0, 4 * ClassEndpoints.SpareAttempts).Select(i => RedeemAsync($"ABD{i:000}")));

        answers.Select(each => each.StatusCode).Distinct()
            .Should().BeEquivalentTo([HttpStatusCode.Forbidden, HttpStatusCode.TooManyRequests]);
    }

    [Fact]
    public async Task A_full_class_refuses_newcomers_until_a_seat_lapses_but_never_its_own_students()
    {
        using KeyPair ann = KeyPair.Create(), ben = KeyPair.Create(), cat = KeyPair.Create();
        await RenewAsync(Plan);
        await JoinAsync("ann", ann);
        (await WebBank.RefusalOfAsync(JoinAsync("ann", cat))).Should().Be("name-taken");
        await JoinAsync("ben", ben);
        (await WebBank.RefusalOfAsync(JoinAsync("cat", cat))).Should().Be("too-many-followers");

        await Task.WhenAll(PollAsync(ann), PollAsync(ben));
        await SkipAsync(Classroom.SeatKept / 2);
        await PollAsync(ann);
        (await WebBank.RefusalOfAsync(JoinAsync("cat", cat))).Should().Be("too-many-followers");

        await SkipAsync(Classroom.SeatKept / 2);
        await JoinAsync("cat", cat);
        (await JoinAsync("ben", ben, incarnation: 2)).Id.Should().Be(2);
    }

    [Fact]
    public async Task Only_students_learn_the_plan_and_a_phone_that_stops_polling_is_asleep()
    {
        using KeyPair ann = KeyPair.Create(), rude = KeyPair.Create();
        await JoinAsync("ann", ann);
        await JoinAsync("rude", rude);
        using IClassAdmin admin = ConnectAdmin();
        await admin.SetSuspendedAsync(2, suspended: true, default);
        ClassPlan plan = Plan with { Stage = [1], Race = new RacePlan(7, [1], IsRunning: true, [2, 1]) };
        await RenewAsync(plan);

        ClassBoard own = (await PollAsync(ann))!, stranger = (await PollAsync(null))!;

        own.Should().BeEquivalentTo(new ClassBoard(own.NowMs, true, 0, new(7, true, true, 2, 2), [new(2, "rude")]));
        stranger.Should().Be(new ClassBoard(stranger.NowMs));
        (await PollAsync(rude))!.Removed.Should().BeEmpty("a page needs its own account's name");
        (await RenewAsync(plan)).Students.Select(each => each.IsAwake).Should().Equal(true, false);
        (await SkipAsync(Classroom.AsleepAfter)).Students.Should().OnlyContain(each => !each.IsAwake);
    }

    [Fact]
    public async Task A_phone_enters_a_race_once_and_counts_down_by_the_banks_clock()
    {
        await using ClientHost ann = await _bank.MemberAsync("ann"), ben = await _bank.MemberAsync("ben");
        ClassView phone = await _bank.RunAsync(() => Task.FromResult(ben.Running.ClassView));
        _clock.Ahead = TimeSpan.FromMinutes(3);
        long startMs = _clock.GetUtcNow().ToUnixTimeMilliseconds();
        await RenewAsync(Plan with { Race = new RacePlan(startMs, null, IsRunning: true, []) });

        OwnRace before = (await phone.ReadAsync(default)).Race!;
        await phone.PayAsync(new Tap(startMs, 412), default);
        await SmallNetwork.UntilAsync(ben, process => process.Pending.Count == 0);
        await phone.PayAsync(new Tap(startMs, 412), default);
        await phone.Awaiting(each => each.PayAsync(new Tap(startMs, 900), default))
            .Should().ThrowAsync<FormatException>();

        before.HasEntered.Should().BeFalse();
        (startMs - before.LocalStartMs).Should().BeCloseTo((long)_clock.Ahead.TotalMilliseconds, 10_000);
        (await phone.ReadAsync(default)).Race!.HasEntered.Should().BeTrue();
        (await _bank.ReadAsync(_bank.Invited)).Select(each => each.Balance).Should().Equal("10.10", "9.90");
    }

    [Fact]
    public async Task Only_the_stage_reports_steps_and_only_so_many_between_two_renewals()
    {
        using KeyPair ann = KeyPair.Create(), ben = KeyPair.Create();
        await JoinAsync("ann", ann);
        await JoinAsync("ben", ben);
        ClassPlan plan = Plan with { Stage = [1] };
        await RenewAsync(plan);

        (await ReportAsync(ben, "step")).Should().Be(403);
        (await ReportAsync(null, "step")).Should().Be(403);
        (await ReportAsync(ann, new string('a', StepBatch.MaxLength + 1))).Should().Be(400);
        (await ReportAsync(ann, [.. Enumerable.Repeat("", StepBatch.MaxLines + 1)])).Should().Be(400);
        (await ReportAsync(ann, "step", null!)).Should().Be(400);
        for (int i = 0; i <= Classroom.MaxHeldBatches; i++)
        {
            (await ReportAsync(ann, "step")).Should().Be(i < Classroom.MaxHeldBatches ? 204 : 429);
        }

        (await RenewAsync(plan)).Stage!.Single().Batches.Should().HaveCount(Classroom.MaxHeldBatches);
        (await ReportAsync(ann, "next")).Should().Be(204);
        (await RenewAsync(plan)).Stage!.Single().Batches.Single().Lines.Should().Equal("next");
    }

    [Fact]
    public async Task Each_account_has_one_answer_which_it_can_change_until_the_vote_closes()
    {
        using KeyPair ann = KeyPair.Create(), ben = KeyPair.Create(), rude = KeyPair.Create();
        await JoinAsync("ann", ann);
        await JoinAsync("ben", ben);
        await JoinAsync("rude", rude);
        OpenVote vote = new(7, new Question("Who?", ["a", "b"]));
        await RenewAsync(Plan with { Vote = vote });

        (KeyPair?, long, int)[] answers =
            [(ann, 7, 0), (ann, 7, 1), (ann, 7, 1), (ann, 7, 2), (ann, 7, -1), (ben, 6, 0), (null, 7, 0), (rude, 7, 0)];
        foreach ((KeyPair? keys, long id, int choice) in answers)
        {
            await PollAsync(keys, id, choice);
        }

        using IClassAdmin admin = ConnectAdmin();
        await admin.SetSuspendedAsync(3, suspended: true, default);
        (await PollAsync(ann))!.Ballot.Should().BeEquivalentTo(new Ballot(7, vote.Question, Counted: 1));
        (await PollAsync(ben, 7))!.Ballot.Should().Be(new Ballot(7, Question: null, Counted: null));
        (await RenewAsync(Plan)).Tally!.Totals.Should().Equal(0, 1);
        (await PollAsync(ben, 7, 0))!.Ballot.Should().BeNull();
        (await RenewAsync(Plan with { Vote = vote with { Id = 8 } })).Tally.Should().BeNull();
        (await RenewAsync(Plan)).Tally!.Totals.Should().Equal(0, 0);
    }

    private async Task<bool> IsClassAsync(WebBank? bank = null) => (await _http.GetFromJsonAsync(
        new Uri((bank ?? _bank).Listener, WebRoutes.Config), WebJson.Default.ClientConfig))!.IsClass;

    private IClassAdmin ConnectAdmin() =>
        Rest.Connect<IClassAdmin>(AdminCredential.Find(_bank.Site.Folder)!, ClassJson.Default);

    private async Task<ClassRoster> RenewAsync(ClassPlan plan)
    {
        using IClassAdmin admin = ConnectAdmin();
        return await admin.RenewAsync(plan, default);
    }

    private Task<ClassRoster> SkipAsync(TimeSpan time)
    {
        _clock.Skipped += time;
        return RenewAsync(Plan);
    }

    private Task<ClassBoard?> PollAsync(KeyPair? keys, long? vote = null, int? choice = null) =>
        _bank.RunAsync(async () =>
        {
            using IClassApi api = Rest.Connect<IClassApi>(_bank.Invited, ClassJson.Default, keys);
            return await api.GetBoardAsync(delayMs: 0, vote, choice, default);
        });

    private Task<int> ReportAsync(KeyPair? keys, params string[] lines) => _bank.RunAsync(async () =>
    {
        using IClassApi api = Rest.Connect<IClassApi>(_bank.Invited, ClassJson.Default, keys);
        Exception? fault = await Record.ExceptionAsync(() => api.ReportAsync(new StepBatch(0, lines), default));
        return ((ApiException?)fault)?.Status ?? 204;
    });

    private Task<JoinAnswerDto> JoinAsync(string name, KeyPair keys, long incarnation = 1) => _bank.CallAsync(
        _bank.Invited, keys,
        api => api.JoinAsync(
            JoinBody.Signed(_bank.Parties.Ledger, new(name, keys.PublicKey, incarnation, 1, "", null), keys.Sign),
            default));

    private Task<HttpResponseMessage> RedeemAsync(string code) => _http.PostAsJsonAsync(
        new Uri(_bank.Listener, ClassRoutes.Code), new TypedCode(code), ClassJson.Default.TypedCode);

    private sealed class Clock : TimeProvider
    {
        public TimeSpan Skipped { get; set; }

        public TimeSpan Ahead { get; set; }

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Ahead;

        public override long GetTimestamp() => base.GetTimestamp() + (long)(Skipped.TotalSeconds * TimestampFrequency);
    }
}
