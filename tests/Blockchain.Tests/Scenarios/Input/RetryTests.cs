using System.Text.Json.Nodes;
using Blockchain.Payments;

namespace Blockchain.Tests.Scenarios.Input;

/// <summary>What an idempotency key means while its transfer is new, pending or paid, by every route.</summary>
public sealed class RetryTests : IAsyncLifetime
{
    private const string Batch =
        """{"transfers":[{"to":"bob","amount":"1","key":"a"},{"to":"bob","amount":"2","key":"b"}]}""";

    private readonly HostedPayer _alice = new();

    public async ValueTask InitializeAsync() => await _alice.StartAsync();

    public async ValueTask DisposeAsync() => await _alice.DisposeAsync();

    [Fact]
    public async Task Retrying_a_pending_batch_adds_nothing()
    {
        await _alice.RunAsync("withdraw 1");
        await _alice.StopBankAsync();
        JsonNode first = (await _alice.PostAsync("/batches", Batch, "wait=0")).Body;
        await _alice.PendingAsync(2);
        (int status, JsonNode again) = await _alice.PostAsync("/batches", Batch, "wait=0");

        (status, (string?)again["transfers"]![1]!["id"]).Should().Be((202, (string?)first["transfers"]![1]!["id"]));
        Task<(int Status, JsonNode Body)> waiting = _alice.PostAsync("/batches", Batch);
        await _alice.Network.StartBankAsync();

        JsonNode settled = (await waiting).Body;
        ((string?)settled["status"], (bool?)settled["transfers"]![0]!["replayed"]).Should().Be(("SUCCESS", true));
        (await _alice.RecordedAsync()).Should().Equal(" SUCCESS", "a SUCCESS", "b SUCCESS");
    }

    [Fact]
    public async Task An_atomic_batch_waits_for_a_pending_transfer_that_it_overlaps()
    {
        await _alice.RunAsync("withdraw 1");
        await _alice.StopBankAsync();
        await _alice.PostAsync("/transfers", """{"to":"bob","amount":"1","key":"a"}""", "wait=0");

        (int status, JsonNode problem) = await _alice.PostAsync("/batches", Batch, "wait=0");
        status.Should().Be(503);
        ((string?)problem["detail"]).Should().StartWith("line 1: the key a is pending");

        Task<(int Status, JsonNode Body)> waiting = _alice.PostAsync("/batches", Batch);
        await _alice.Network.StartBankAsync();
        ((string?)(await waiting).Body["status"]).Should().Be("SUCCESS");
        (await _alice.RecordedAsync()).Should().Equal(" SUCCESS", "a SUCCESS", "b SUCCESS");
    }

    [Fact]
    public async Task A_list_that_overlaps_a_pending_transfer_names_the_block_that_paid_it()
    {
        string list = _alice.WriteList("to,amount,key\nbob,6,a\nbob,2,b\n");
        await _alice.StopBankAsync();
        await _alice.PostAsync("/transfers", """{"to":"bob","amount":"6","key":"a"}""", "wait=0");
        (await _alice.RunAsync($"pay '{list}' --dry-run")).Output.Should().Contain("1 PENDING, 1 READY");

        Task<(int Exit, string Output)> paying = _alice.RunAsync($"pay '{list}'", json: true);
        await _alice.PendingAsync(2);
        await _alice.Network.StartBankAsync();

        JsonNode row = JsonNode.Parse((await paying).Output.Trim().Split('\n')[^1])!["payments"]![0]!;
        ((string?)row["status"], (long?)row["index"])
            .Should().Be(("PAID_BEFORE", (await _alice.Api.GetByKeyAsync("a")).Block));
        (await _alice.RecordedAsync()).Should().Equal("a SUCCESS", "b SUCCESS");
    }

    [Fact]
    public async Task Concurrent_retries_by_different_routes_append_one_block_per_key()
    {
        string list = _alice.WriteList("to,amount,key\nbob,1,a\nbob,2,b\n");

        await Task.WhenAll(Enumerable.Range(0, 4).SelectMany(_ => new[]
        {
            SucceedsAsync($"pay '{list}' --atomic"), SucceedsAsync($"pay '{list}'"), SucceedsAsync("t bob 2 --key b"),
            SucceedsAsync("withdraw 1 --key w"), _alice.PostAsync("/batches", Batch),
        }));

        (await _alice.RecordedAsync()).Should().BeEquivalentTo("a SUCCESS", "b SUCCESS", "w SUCCESS");

        async Task SucceedsAsync(string command)
        {
            (int exit, string output) = await _alice.RunAsync(command);
            exit.Should().Be(0, output);
        }
    }

    [Fact]
    public async Task Number_formatting_matters_only_in_a_CSV_file_and_only_allow_similar_overrides_it()
    {
        await _alice.RunAsync("t bob 1 --key 2026.1; t bob 1 --key märz");
        string list = _alice.WriteList("to,amount,key\nbob,1,2026.1000\n");

        (await _alice.RunAsync("t bob 1 --key 2026.10")).Output.Should().NotContain("warning");
        PaymentBatch batch = await _alice.Api.PayAtomicAsync(
            new([new("bob", "1") { Key = "2026.100" }, new("bob", "1") { Key = "02026.1" }]));
        (batch.Status, batch.Warnings.Count).Should().Be(("SUCCESS", 0));
        (await _alice.RunAsync($"pay '{list}' --yes")).Output.Should()
            .Match("*seems to be paid*--allow-similar*nothing was paid*");
        (await _alice.RunAsync($"pay '{list}' --allow-similar --strict")).Output.Should().Match("line*1 SUCCESS*");

        list = _alice.WriteList("to,amount,key\nbob,1,ma\u0308rz\n");
        (await _alice.RunAsync($"pay '{list}' --allow-similar")).Exit.Should().Be(1, "the keys look the same");
    }

    [Fact]
    public async Task A_first_withdrawal_without_the_funds_is_recorded_as_aborted()
    {
        Payment withdrawal = await _alice.Api.WithdrawAsync(new("10.01"), "w");

        (withdrawal.Status, withdrawal.Reason).Should().Be(("ABORT", "INSUFFICIENT_FUNDS"));
        withdrawal.Block.Should().BePositive();
    }

    [Fact]
    public async Task An_operation_that_the_client_would_refuse_does_not_wait_for_the_bank()
    {
        await _alice.StopBankAsync();
        await _alice.SubmitAsync(Blockchain.Core.Limits.PendingTransfers, 99_00);

        // Asking the stopped bank would end with exit code 3.
        (await _alice.RunAsync("withdraw 1")).Exit.Should().Be(1);
    }
}
