using System.Text;
using Blockchain.Cli.Ledgers;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Tests.Audit;

namespace Blockchain.Tests.Core.Audit;

/// <summary>A file that <c>export</c> wrote, and that somebody changed before the auditor got it.</summary>
public sealed class ExportedFileTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly SampleLedger _sample = SampleLedger.Create();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Whatever_byte_is_changed_its_line_is_named()
    {
        byte[] good = Encoding.UTF8.GetBytes(Export(_sample.Blocks));
        (await FaultAsync(good)).Should().BeNull();
        int step = LongRun.Amount(usual: 61, full: 1);
        for (int place = 0; place < good.Length; place += step)
        {
            byte[] bad = [.. good];
            bad[place] ^= (byte)(1 << (place % 8));
            int line = good.AsSpan(0, place).Count((byte)'\n');

            ((await FaultAsync(bad))?.Index).Should().Be(line, "byte {0} is changed", place);
        }
    }

    [Fact]
    public async Task A_line_that_is_dropped_doubled_or_swapped_is_named()
    {
        string[] lines = Export(_sample.Blocks).Split('\n')[..^1];
        for (int i = 0; i < lines.Length; i++)
        {
            await NamedAsync([.. lines[..i], .. lines[(i + 1)..]], i);
            await NamedAsync([.. lines[..i], lines[i], .. lines[i..]], i + 1 < lines.Length ? i + 1 : i);
            if (i > 0)
            {
                await NamedAsync([.. lines[..(i - 1)], lines[i], lines[i - 1], .. lines[(i + 1)..]], i - 1);
            }
        }
    }

    [Fact]
    public async Task A_payment_that_nobody_signed_is_named_though_all_hashes_fit()
    {
        Block.Payment stolen = _sample.Signed(2, new Token(9, 1), (2, 1_00, Outcome.Success))[0];
        Block.Payment forged = new(
            2, stolen.Key, stolen.Transfer, stolen.Outcome, _sample.Blocks.OfType<Block.Payment>().First().Owner);

        AuditFault? fault = await FaultAsync(Encoding.UTF8.GetBytes(Export([.. _sample.Blocks, forged])));

        (fault?.Index, fault?.Kind).Should().Be((_sample.Blocks.Count, AuditFaultKind.BadSignature));
    }

    private async Task NamedAsync(string[] lines, int line)
    {
        AuditFault? fault = await FaultAsync(Encoding.UTF8.GetBytes(string.Join('\n', lines) + "\n"));
        (fault?.Index).Should().Be(line);
    }

    private async Task<AuditFault?> FaultAsync(byte[] bytes)
    {
        string path = _folder.File("ledger.jsonl");
        await File.WriteAllBytesAsync(path, bytes);
        SourceResult result = await Verification.AuditAsync(new ExportSource("file", path), CancellationToken.None);
        result.Failure.Should().BeNull();
        return result.Report!.Fault;
    }

    private string Export(IReadOnlyList<Block> blocks)
    {
        StringBuilder text = new();
        Hash previous = Hash.Empty;
        for (int i = 0; i < blocks.Count; i++)
        {
            Hash hash = blocks[i].HashAfter(previous);
            text.Append(Encoding.UTF8.GetString(LedgerExport.Bytes(blocks[i], i, previous, hash))).Append('\n');
            previous = hash;
        }

        byte[] end = LedgerExport.Bytes(blocks.Count, previous, _sample.CheckpointAt(_sample.Blocks.Count - 1));
        return text.Append(Encoding.UTF8.GetString(end)).Append('\n').ToString();
    }
}
