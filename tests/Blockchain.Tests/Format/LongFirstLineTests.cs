using System.IO.Pipes;
using System.Text;
using Blockchain.Benchmarks.Joining;
using Blockchain.Cli;
using Blockchain.Cli.Ledgers;
using Blockchain.Client.Receipts;
using Blockchain.Core.Ledger;
using Blockchain.Tests.Platforms;

namespace Blockchain.Tests.Format;

/// <summary>The first object of a file may be long only while it can still be a receipt.</summary>
public sealed class LongFirstLineTests : IDisposable
{
    private const int LongLine = 4 << 20;

    private static readonly (string Start, string Filler)[] Endless =
    [
        ("{\"index\":0,\"kind\":\"VIEW\",\"memo\":\"", "x"),
        ("{\"index\":0,\"members\":[", "1,"),
        ("{\"header\":{\"height\":0},\"hex\":\"", "00"),
        ("{\"kind\":\"VIEW\",\"following\":[", "\"00\","),
        ("{\"kind\":\"RECEIPT\",\"ledger\":\"", " "),
        ("{\"kind\":\"RECEIPT\",\"following\":\"", "00"),
        ("{\"kind\":\"RECEIPT\",\"following\":[\"00\"],\"", "x"),
        ("{\"kind\":\"RECEIPT\",\"following\":[", "?"),
    ];

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [UnixFact("/dev/fd")]
    public async Task What_is_neither_a_block_nor_a_receipt_is_refused_unread()
    {
        foreach ((string start, string filler) in Endless)
        {
            (string verdict, int sent) =
                await VerifyPipeAsync(start + string.Concat(Enumerable.Repeat(filler, LongLine / filler.Length)));

            sent.Should().BeLessThan(LongLine / 4, "of {0}", start);
            verdict.Should().Contain("BAD").And.Contain("longer than 65536 characters");
        }
    }

    [UnixFact("/dev/fd")]
    public async Task A_first_block_in_a_pipe_may_have_any_amount_of_white_space()
    {
        string export = File.ReadAllText(Repository.PathOf("tests", "fixtures", "inputs", "ledger.jsonl"));

        (await VerifyPipeAsync(export.Insert(1, new string(' ', LongLine)))).Verdict.Should().Contain(": good: ");
    }

    [UnixFact("/dev/fd")]
    public async Task A_long_receipt_verifies_with_its_members_in_any_order()
    {
        string bank = RealisticLedger.Write(_folder.Path, blocks: 2_000, accounts: 2).Path;
        var blocks = await LedgerSources.FindOne(bank, new(_folder.Path)).ReadAsync(RawBlocks.Refuse, default)
            .Select(RawBlocks.Decode).ToListAsync();
        string id = $"{blocks.OfType<Block.Payment>().First().Transfer.Id}";
        (await CommandLine.RunAsync(["receipt", id, bank, "--output", _folder.File("receipt")])).Should().Be(0);
        string receipt = File.ReadAllText(_folder.File("receipt"));

        receipt.Length.Should().BeGreaterThan(4 << 16);
        (await VerifyPipeAsync(receipt)).Verdict.Should().Contain(": good: ");
        (await VerifyPipeAsync(Resaving.Indented(receipt))).Verdict.Should().Contain(": good: ");
    }

    /// <returns>With the number of bytes that the pipe took before <c>verify</c> closed it.</returns>
    private async Task<(string Verdict, int Sent)> VerifyPipeAsync(string text)
    {
        AnonymousPipeServerStream pipe = new(PipeDirection.Out);
        using var readEnd = pipe.ClientSafePipeHandle;
        string path = $"/dev/fd/{pipe.GetClientHandleAsString()}";
        Task<int> sending = Task.Run(() => Send(pipe, Encoding.UTF8.GetBytes(text)));
        SourceResult result = await Verification.AuditAsync(LedgerSources.FindOne(path, new(_folder.Path)), default);
        readEnd.Dispose();
        return (VerificationText.Describe([result], null), await sending);
    }

    private static int Send(Stream pipe, byte[] bytes)
    {
        using Stream closing = pipe;
        int sent = 0;
        try
        {
            foreach (byte[] piece in bytes.Chunk(4_096))
            {
                pipe.Write(piece);
                sent += piece.Length;
            }
        }
        catch (IOException)
        {
            // The reader has closed its end.
        }

        return sent;
    }
}
