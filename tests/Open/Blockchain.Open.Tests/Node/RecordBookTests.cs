using System.Net;
using System.Text.Json.Nodes;
using Blockchain.Records;
using Blockchain.Tests.Terminal;
using Refit;
using Record = Blockchain.Records.Record;
using WriteOutcome = Blockchain.Infrastructure.WriteOutcome;

namespace Blockchain.Open.Tests.Node;

/// <summary>What <see cref="RecordBook.AddAsync"/> reports when requests fail.</summary>
public sealed class RecordBookTests
{
    private static readonly Record Own = new(2, "own", "writer", "lamp");
    private static readonly RecordReceipt Accepted = new(Own.Txid);
    private static readonly RecordReceipt Pending = new(Own.Txid, "pending");
    private static readonly RecordReceipt Confirmed = new(Own.Txid, "confirmed");
    private static readonly RecordPage Empty = new([], null);
    private static readonly RecordPage Listed = new([Own], null);
    private static readonly Addition Added = new(AddResult.Added, null, Own) { Txid = Own.Txid };
    private static readonly (int, string) Busy = (429, "too-many-requests");
    private readonly HastyTime _time = new();

    [Fact]
    public async Task An_accepted_record_is_awaited_across_a_restart() =>
        (await AddAsync(Empty, Accepted, 503, HttpRequestError.ConnectionError, Confirmed, 400, Confirmed, Listed))
            .Should().Be(Added);

    [Fact]
    public async Task A_record_that_loses_its_block_is_awaited_again() =>
        (await AddAsync(Empty, Accepted, Confirmed, Empty, 404, Pending, Confirmed, Listed)).Should().Be(Added);

    [Fact]
    public async Task A_pending_record_is_awaited_without_a_limit() =>
        (await AddAsync([Empty, Accepted, .. Enumerable.Repeat(Pending, 1_300), 503, Confirmed, Listed]))
            .Should().Be(Added);

    [Fact]
    public async Task A_record_after_a_conflicting_one_is_invalid() =>
        (await AddAsync(Empty, Accepted, Confirmed, new RecordPage([Own with { Txid = "other" }, Own], null)))
            .Should().BeEquivalentTo(new { Result = AddResult.Invalid, Own.Txid, Outcome = WriteOutcome.Applied });

    [Fact]
    public async Task Every_request_waits_as_long_as_a_429_asks()
    {
        (await AddAsync(429, Empty, Busy, Accepted, 429, Confirmed, 429, Listed)).Should().Be(Added);

        _time.GetElapsedTime(0).Should().Be(TimeSpan.FromMinutes(4));
    }

    [Theory]
    [InlineData(404)]
    [InlineData(429)]
    [InlineData(HttpRequestError.ConnectionError)]
    public async Task An_accepted_record_that_cannot_be_found_is_unknown(object failure) =>
        (await AddAsync(Empty, Accepted, failure))
            .Should().BeEquivalentTo(new { Result = AddResult.Unknown, Own.Txid });

    [Theory]
    [InlineData(HttpRequestError.ConnectionError, AddResult.Retry)]
    [InlineData(HttpRequestError.ResponseEnded, AddResult.Unknown)]
    [InlineData(HttpRequestError.Unknown, AddResult.Unknown)]
    [InlineData(503, AddResult.Unknown)]
    [InlineData(429, AddResult.Unknown)]
    [InlineData(408, AddResult.Unknown)]
    [InlineData(400, AddResult.Unknown)]
    public async Task Only_a_submission_without_effect_may_be_retried(object failure, AddResult expected) =>
        (await AddAsync(Empty, failure)).Result.Should().Be(expected);

    [Theory]
    [InlineData(429, "too-many-requests", AddResult.Retry)]
    [InlineData(400, "pool-full", AddResult.Retry)]
    [InlineData(400, "not-pool-full", AddResult.Invalid)]
    [InlineData(503, "unavailable", AddResult.Unknown)]
    public async Task A_refusal_is_recognized_by_its_problem_type(int status, string type, AddResult expected) =>
        (await AddAsync(Empty, (status, type))).Result.Should().Be(expected);

    [Fact]
    public async Task A_submission_is_not_repeated_after_the_429_of_a_proxy() =>
        (await AddAsync(Empty, 429, Accepted, Confirmed, Listed)).Result.Should().Be(AddResult.Unknown);

    private static string? OnlyOne(IReadOnlyList<Record> before, JsonNode _) => before.Count > 0 ? "taken" : null;

    private async Task<Addition> AddAsync(params object[] replies)
    {
        using RecordBook book = new(new ScriptedNode(new(replies)), OnlyOne) { Time = _time };
        return await book.AddAsync("lamp");
    }

    /// <summary>Replies in order, and repeats the last reply. A number is a status; a pair is a problem.</summary>
    private sealed class ScriptedNode(Queue<object> replies) : IRecordApi
    {
        public Task<RecordPage> GetAsync(int from, CancellationToken cancellationToken) => NextAsync<RecordPage>();

        public Task<RecordReceipt> AddAsync(RecordRequest record, CancellationToken cancellationToken) =>
            NextAsync<RecordReceipt>();

        public Task<RecordReceipt> FindAsync(string txid, CancellationToken cancellationToken) =>
            NextAsync<RecordReceipt>();

        public void Dispose()
        {
        }

        private static Task<ApiException> FailAsync(int status, string body) => ApiException.Create(
            new HttpRequestMessage(),
            HttpMethod.Get,
            new HttpResponseMessage((HttpStatusCode)status)
            {
                Content = new StringContent(body),
                Headers = { RetryAfter = new(TimeSpan.FromMinutes(1)) },
            },
            new RefitSettings());

        private async Task<T> NextAsync<T>() => (replies.Count > 1 ? replies.Dequeue() : replies.Peek()) switch
        {
            HttpRequestError error => throw new HttpRequestException(error),
            int status => throw await FailAsync(status, "{}"),
            (int status, string type) =>
                throw await FailAsync(status, $$"""{"type":"urn:blockchain:problem:{{type}}"}"""),
            var reply => (T)reply,
        };
    }
}
