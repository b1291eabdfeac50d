using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Audit;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Blockchain.WebTests.Support;

/// <summary>Answers like a bank with a small ledger whose members cannot be reached.</summary>
internal sealed class FakeBank : IAsyncDisposable
{
    private readonly Channel<string> _steps = Channel.CreateUnbounded<string>();
    private FakeServer _server = null!;

    private FakeBank() => Blocks = Ledger.Blocks;

    public Uri Address => _server.Address;

    public SampleLedger Ledger { get; } = SampleLedger.Create();

    /// <summary>The blocks that it serves: those of <see cref="Ledger"/> unless replaced.</summary>
    public IReadOnlyList<Block> Blocks { get; set; }

    /// <summary>How many blocks at the end of the ledger are not served yet.</summary>
    public int WithheldBlocks { get; set; }

    public string Balance { get; set; } = "7.50";

    public MemberDto[]? Followers { get; set; }

    /// <summary>Whether it also answers as client 1, with the same blocks.</summary>
    public bool HasReplica { get; set; }

    /// <param name="port">0 for a free one.</param>
    public static async Task<FakeBank> StartAsync(int port = 0)
    {
        FakeBank bank = new();
        bank._server = await FakeServer.StartAsync(WireJson.Default, bank.Map, port);
        return bank;
    }

    /// <summary>Sends a line to whoever follows the steps.</summary>
    public void Tell(string line) => _steps.Writer.TryWrite(line);

    public ValueTask DisposeAsync()
    {
        _steps.Writer.TryComplete();
        return _server.DisposeAsync();
    }

    /// <summary>The ledger as JSON.</summary>
    public LedgerPageDto Page(long from)
    {
        List<BlockDto> all = [];
        Hash head = Hash.Empty;
        foreach (Block block in Blocks.SkipLast(WithheldBlocks))
        {
            all.Add(BlockJson.From(block, all.Count, head, block.HashAfter(head), settled: true));
            head = block.HashAfter(head);
        }

        return new LedgerPageDto([.. all.Skip((int)from)], all.Count, $"{head}");
    }

    private MemberDto Member => new(1, HasReplica ? $"{Address}" : "http://127.0.0.1:1");

    private IResult Serve(long from, HttpRequest request) => request.Headers.Accept == BlockStream.ContentType
        ? Results.Bytes(
            BlockStream.Write([.. Blocks.SkipLast(WithheldBlocks).Skip((int)from)]), BlockStream.ContentType)
        : Results.Ok(Page(from));

    private AccountDto Account(int id) => new(id, $"client-{id}", Balance, new string('0', 130));

    private void Map(WebApplication app)
    {
        app.MapGet("/members", () => TypedResults.Ok(
            new ViewDto(2, 4, new string('0', 64), 5, [Member]) with { Followers = Followers }));
        app.MapGet("/accounts/{id}", (int id) => TypedResults.Ok(Account(id)));
        app.MapGet("/accounts", () => TypedResults.Ok(Enumerable.Range(1, 200).Select(Account).ToArray()));
        app.MapGet("/ledger", Serve);
        app.MapGet(ClientRoutes.Chain, Serve);
        app.MapGet("/checkpoint", () => TypedResults.Ok(WireConvert.ToDto(
            Ledger.CheckpointAt(Math.Min(10, Blocks.Count - 1)), Ledger.LedgerId,
            SampleLedger.Public(Ledger.BankKey))));
        app.MapGet("/steps", (CancellationToken cancel) => TypedResults.ServerSentEvents(FollowAsync(cancel)));
    }

    private async IAsyncEnumerable<SseItem<string>> FollowAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        long now = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
        yield return new SseItem<string>($$"""{"event":"hello","t":{{now}},"p":0,"name":"bank","c":0}""", "hello");
        await foreach (string line in _steps.Reader.ReadAllAsync(cancel))
        {
            yield return new SseItem<string>(line, "step");
        }
    }
}
