using System.Text.Json.Nodes;
using Blockchain.Infrastructure.Http;
using Blockchain.WebUi.Lectures;

namespace Blockchain.WebTests.Lectures;

public sealed class StageSeatTests
{
    private const string Request = """
        {"t":100,"p":4,"c0":6,"c":7,"e":2,"in":null,"inside":false,"queue":[],"chain":[{"index":3,"hash":"0123abcd"}],
        "out":[{"m":"REQUEST","from":4,"to":5,"e":2,"seq":1,"c":7,"token":{"c":7,"p":4}}],
        "tell":[{"k":"requested","token":{"p":4,"c":7},"count":1,"pays":[{"to":5,"amount":"0.10","memo":"rude"}]}]}
        """;

    private static readonly string Receipt =
        Request.Replace("null", """{"m":"RECEIPT","from":0,"to":4,"token":{"c":1,"p":4}}""");

    private static readonly RelayStep Relay = new([new StepMessage("RECEIPT", 0, 4, new StepToken(1, 4))], []);

    private readonly List<JsonNode> _lines = [];
    private readonly StageSeat _seat;

    public StageSeatTests() => _seat = new StageSeat(4, sinceMs: 0, line => _lines.Add(JsonNode.Parse(line)!));

    private string Shown => string.Join(' ', _lines.Select(line => line["state"] ?? line["event"]));

    [Theory]
    [InlineData("100,\"p\":4", "100,\"p\":5")]
    [InlineData("\"from\":4", "\"from\":5")]
    [InlineData("{\"c\":7,\"p\":4}", "{\"c\":7,\"p\":5}")]
    [InlineData("{\"p\":4,\"c\":7}", "{\"p\":5,\"c\":7}")]
    [InlineData("requested", "ordered")]
    [InlineData("requested", "reordered")]
    [InlineData("REQUEST", "RUDE")]
    [InlineData("0.10", "rude")]
    [InlineData("0123abcd", "rudeword")]
    [InlineData("\"queue\":[]", "\"queue\":[null]")]
    [InlineData("\"out\":[", "\"out\":[null,")]
    [InlineData("\"tell\":[", "\"tell\":[null,")]
    [InlineData("\"queue\":[],", "")]
    [InlineData("}]}]}", "")]
    [InlineData(Request, "null")]
    public void A_step_that_is_malformed_or_about_another_client_counts_as_missing(string part, string changed)
    {
        Report(500, new StepBatch(0, [Request, Request.Replace(part, changed), Request]));

        Shown.Should().Be("step off step");
    }

    [Theory]
    [InlineData("9e15", 500)]
    [InlineData("-9e15", 0)]
    public void Neither_free_text_nor_an_impossible_time_reaches_the_projector(string time, double shownMs)
    {
        Report(500, new StepBatch(0, [Request.Replace("100,", $"{time},\"event\":\"rude\",\"node\":\"rude\",")]));

        _lines.Single().ToJsonString().Should().NotContain("rude").And.Contain("0.10");
        ((double)_lines[0]["t"]!).Should().BeApproximately(shownMs, 1);
    }

    [Fact]
    public void A_retry_is_shown_once_and_missing_steps_are_marked()
    {
        Report(500, new(7, [Request]), new(7, [Request]), new(8, [Request]), new(10, [Request]));

        Shown.Should().Be("step step off step");
    }

    [Fact]
    public void An_arrival_waits_for_the_banks_step_and_is_shown_after_it()
    {
        Report(500, new StepBatch(0, [Request, Receipt]));
        _seat.Observe(Relay, 300);
        (Shown, _seat.AwaitsMessagesFrom(0)).Should().Be(("step", true));

        Report(1_000);

        (Shown, _seat.AwaitsMessagesFrom(0)).Should().Be(("step step", false));
        ((double)_lines[1]["t"]!).Should().BeGreaterThan(300);
    }

    [Fact]
    public void An_arrival_that_the_bank_never_sent_is_not_shown()
    {
        Report(500, new StepBatch(0, [Request, Receipt, Request]));
        Report(500 + StageSeat.RelayTimeoutMs);

        Shown.Should().Be("step off step");
    }

    [Fact]
    public void A_phone_is_asleep_from_its_last_poll_unless_the_bank_was_away()
    {
        _seat.ExcuseUntil(10_000);
        _seat.Update(new SeatReport(4, SilentMs: null, []), 11_000);
        _seat.Update(new SeatReport(4, SilentMs: 4_000, []), 16_000);
        Report(30_000);

        Shown.Should().Be("asleep awake");
        _lines.Select(line => (int)line["t"]!).Should().Equal(12_000, 30_000);
    }

    [Fact]
    public void A_hidden_page_that_reports_a_step_is_awake_until_it_falls_silent_again()
    {
        _seat.Update(new SeatReport(4, SilentMs: 5_000, []), 5_000);
        _seat.Update(new SeatReport(4, SilentMs: 7_000, [new(0, [Request.Replace("100,", "6500,")])]), 7_000);
        _seat.Update(new SeatReport(4, SilentMs: 12_000, []), 12_000);

        Shown.Should().Be("asleep step awake asleep");
    }

    private void Report(long nowMs, params StepBatch[] batches) => _seat.Update(new SeatReport(4, 0, batches), nowMs);
}
