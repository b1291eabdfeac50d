using Blockchain.Client.Application;
using Blockchain.Client.Prompt;
using Blockchain.Tests.Scenarios.Mandates;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Client.AccountPage;

[Slow]
public sealed class AlgorithmViewTests
{
    [Fact]
    public async Task A_repeated_line_pays_once_whether_it_is_pending_or_settled()
    {
        await using Club club = await Club.StartAsync("ann", "ben");
        AlgorithmView view = club["ann"].Running.AlgorithmView;
        TypedLine line = new("t ben 1; t ben 1", "first");
        await club.RunAsync("ben", "delay 60s");
        await SmallNetwork.UntilAsync(club["ann"], process => process.View!.Members.Count == 2);

        await view.RunAsync(line, default);
        await view.RunAsync(line, default);

        LockStatus waiting = (await view.ReadAsync(default)).Lock;
        waiting.Pending.Should().Be(2);
        waiting.Missing.Should().Equal("ben");
        waiting.Queue.Should().ContainSingle().Which.First.Should().Be("ann pays ben 1.00");
        await club.RunAsync("ben", "delay off");
        await SmallNetwork.UntilAsync(club["ann"], process => process.Pending.Count == 0);
        await view.RunAsync(line, default);
        await view.RunAsync(new("t ben 3 --key own", "second"), default);
        await view.RunAsync(new("t ben 3 --key own", "third"), default);
        await SmallNetwork.UntilAsync(club["ann"], process => process.Pending.Count == 0);
        (await club.RunAsync("ann", "balance")).Should().Contain("ann  5.00");
    }

    [Fact]
    public async Task A_new_view_starts_with_the_latest_results_and_the_pending_transfers()
    {
        await using Club club = await Club.StartAsync("ann", "ben");
        await club.RunAsync("ann", "t ben 1; t ben 2; t ben 3");
        ClientApplication ann = club["ann"].Application;
        await ann.PlaceAsync(new MoneyOrder("ben", "50"), ann.Wait());
        await club.RunAsync("ben", "t ann 7; delay 60s");
        await ann.PlaceAsync(new MoneyOrder("ben", "4"), ann.Wait(limit: TimeSpan.Zero));

        string[] output = (await club["ann"].Running.AlgorithmView.ReadAsync(default)).Output;

        string.Join('\n', output).Should().MatchRegex(
            @"\Aearlier: ann pays ben 2.00: SUCCESS.*\nearlier: ann pays ben 3.00: SUCCESS.*\n"
                + @"earlier: ann pays ben 50.00: ABORT.*\nann pays ben 4.00: queued");
    }

    [Fact]
    public async Task In_a_class_only_the_stage_has_delays_and_they_are_capped()
    {
        await using Club club = await Club.StartAsync("ann");
        AlgorithmView view = club["ann"].Running.AlgorithmView;
        await view.RunAsync(new("delay 60s", "key"), default);

        (await AttendAsync(isOnStage: true)).Should().BeNull("it was set before the class was known");
        (await RefusalAsync("delay 1s; delay ben 2001ms")).Should().Contain("at most 2s");
        await view.RunAsync(new("delay 2s", "key"), default);
        (await AttendAsync(isOnStage: true)).Should().Contain("by 2s");
        (await AttendAsync(isOnStage: true, clearsDelays: true)).Should().BeNull();
        await view.RunAsync(new("delay 2s", "key"), default);
        (await AttendAsync(isOnStage: false)).Should().BeNull();
        (await RefusalAsync("delay 1ms")).Should().Contain("only students on the stage");
        await view.RunAsync(new("delay off; delay", "key"), default);

        async Task<string?> AttendAsync(bool isOnStage, bool clearsDelays = false)
        {
            await view.AttendAsync(isOnStage, clearsDelays, default);
            return (await view.ReadAsync(default)).Delays;
        }

        async Task<string> RefusalAsync(string line) =>
            (await Assert.ThrowsAsync<FormatException>(() => view.RunAsync(new(line, "key"), default))).Message;
    }

    [Fact]
    public async Task A_line_with_a_file_a_wait_or_a_mistake_is_not_run_at_all()
    {
        await using Club club = await Club.StartAsync("ann");
        AlgorithmView view = club["ann"].Running.AlgorithmView;

        foreach (string bad in (string[])["pay l.csv", "collect l.csv", "log", "exit", "t ben 1 --wait", "blance"])
        {
            await view.Awaiting(each => each.RunAsync(new($"delay 5s; {bad}", "key"), default))
                .Should().ThrowAsync<FormatException>(bad);
        }

        await view.Awaiting(each => each.RunAsync(new("delay 5s", null), default))
            .Should().ThrowAsync<FormatException>();
        (await view.ReadAsync(default)).Delays.Should().BeNull();
    }
}
