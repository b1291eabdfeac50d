using Blockchain.Bookkeeping.Statements;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Blockchain.WebUi.Chains;

/// <summary>The whole ledger, and who it was read from.</summary>
/// <param name="Holder">The party, 0 for the bank.</param>
/// <param name="Blocks">Its blocks, from the first on.</param>
public sealed record LedgerDto(int Holder, BlockDto[] Blocks)
{
    /// <summary>The postings of each block, by block index.</summary>
    public PostingDto[][] Postings { get; init; } = [];

    /// <summary>What the bank has not signed of a client's copy; null for nothing.</summary>
    public string? Note { get; init; }
}

/// <summary>A <see cref="Posting"/>, with a signed amount of two decimals.</summary>
public sealed record PostingDto(int Account, string Amount, int Counterparty);

/// <summary>What the pages Accounts and Chain are drawn from.</summary>
internal sealed class ChainEndpoints(HeldChainReader reader)
{
    /// <summary>Adds them.</summary>
    public void Map(IEndpointRouteBuilder app)
    {
        app.MapGet("/api/ledger", ReadAsync);
        app.MapGet("/api/statement", StatementAsync);
        app.MapGet("/api/chains", async (CancellationToken cancel) =>
            TypedResults.Ok(Tampering.Judge(await reader.ReadAllAsync(cancel), change: null)));
        app.MapPost("/api/tamper", async (TamperDto change, CancellationToken cancel) =>
            TypedResults.Ok(Tampering.Judge(await reader.ReadAllAsync(cancel), change)));
    }

    private async Task<IResult> ReadAsync(CancellationToken cancel) =>
        await reader.ReadAsync(cancel) is { } chain
            ? TypedResults.Ok(new LedgerDto(chain.Holder, [.. Describe(chain.Blocks)])
            {
                Postings = [.. chain.Blocks.Select(PostingsOf)],
                Note = chain.Caveat,
            })
            : Problems.Unavailable("neither the bank nor a client with a valid copy can be reached.");

    // The request delegate generator emits invalid code for [AsParameters] with nullable strings.
    private async Task<IResult> StatementAsync(
        string? account, string? from, string? to, string? format, string? tz, HttpContext http)
    {
        LedgerState ledger = new();
        if (await reader.ReadAsync(http.RequestAborted) is not { Blocks: var blocks, Caveat: var caveat }
            || blocks.Any(block => ledger.TryAppend(block) != LedgerFault.None))
        {
            return Problems.Unavailable("no valid ledger can be read from the bank or a client.");
        }

        return !int.TryParse(account, out int number) || ledger.Find(number) is null
            ? Problems.NotFound("no account has this number.")
            : await new StatementRequest(account, from, to, format) { TimeZone = tz }.AnswerAsync(http, period =>
            {
                StatementBuilder statement = new(ledger, ledger.Count, number, period) { SourceCaveat = caveat };
                foreach (int i in statement.Ranges.SelectMany(range => Enumerable.Range((int)range.From, range.Count)))
                {
                    statement.Add(blocks[i], i);
                }

                statement.Complete(ledger);
                return Task.FromResult<StatementBuilder?>(statement);
            });
    }

    private static PostingDto[] PostingsOf(Block block) =>
        [.. block.Postings.Select(each => new PostingDto(each.Account, each.Amount.ToString(), each.Counterparty))];

    private static IEnumerable<BlockDto> Describe(IReadOnlyList<Block> blocks)
    {
        Hash previous = Hash.Empty;
        for (int i = 0; i < blocks.Count; i++)
        {
            Hash hash = blocks[i].HashAfter(previous);
            yield return BlockJson.From(blocks[i], i, previous, hash, settled: true);
            previous = hash;
        }
    }
}
