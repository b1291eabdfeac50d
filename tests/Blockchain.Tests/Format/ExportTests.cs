using System.Runtime.CompilerServices;
using System.Text;
using Blockchain.Cli.Ledgers;
using Blockchain.Client.Receipts;
using Blockchain.Core.Audit;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Audit;

namespace Blockchain.Tests.Format;

/// <summary>What an auditor gets as a file: the ledger of FORMAT.md, exported, and receipts for its payments.</summary>
public sealed class ExportTests : IDisposable
{
    private static readonly Vectors Known = new(VectorDocument.Load().Read());
    private readonly string _path = Path.GetTempFileName();

    public void Dispose() => File.Delete(_path);

    [Fact]
    public async Task A_file_as_it_was_exported_is_valid_and_belongs_to_one_bank()
    {
        byte[] file = await WriteAsync(Known.Ledger);

        SourceResult result = await VerifyAsync(file);
        SourceResult known = await VerifyAsync(file, result.BankKey);
        SourceResult other = await VerifyAsync(file, new string('A', 43));

        result.Report!.Fault.Should().BeNull();
        result.Report.Checkpoint!.Index.Should().Be(7);
        known.Report!.Holds.Should().BeTrue();
        other.Report!.Fault!.Explanation.Should().Contain("another bank");
    }

    [Slow]
    [Fact]
    public async Task Any_byte_changed_is_found_and_its_line_is_named()
    {
        byte[] file = await WriteAsync(Known.Ledger);
        int step = LongRun.Amount(usual: 13, full: 1);
        int line = 1;
        for (int place = 0; place < file.Length; place++)
        {
            // Of the last line each one: nothing else holds it.
            if (place % step == 0 || line == 9 || file[place] == '\n')
            {
                byte[] changed = [.. file];
                changed[place] ^= (byte)(place % 2 == 0 ? 0x20 : 1);

                // The case of the digits in a \u escape is layout.
                if (place % 2 == 0 && file.AsSpan(Math.Max(0, place - 5)..place).IndexOf("\\u"u8) >= 0)
                {
                    changed[place] ^= 1;
                }

                await BreaksAsync(changed, line, $"of byte {place}, '{(char)file[place]}' changed");
            }

            line += file[place] == '\n' ? 1 : 0;
        }
    }

    [Fact]
    public async Task A_line_dropped_doubled_or_swapped_is_found_and_named()
    {
        string[] lines = Encoding.UTF8.GetString(await WriteAsync(Known.Ledger)).Split('\n')[..^1];
        for (int i = 0; i < lines.Length; i++)
        {
            await BreaksAsync(Join([.. lines[..i], .. lines[(i + 1)..]]), i + 1, $"line {i + 1} is dropped");
            bool isLast = i == lines.Length - 1;
            await BreaksAsync(
                Join([.. lines[..(i + 1)], .. lines[i..]]), isLast ? i + 1 : i + 2, $"line {i + 1} is doubled");
            if (!isLast)
            {
                await BreaksAsync(
                    Join([.. lines[..i], lines[i + 1], lines[i], .. lines[(i + 2)..]]), i + 1,
                    $"lines {i + 1} and {i + 2} are swapped");
            }
        }
    }

    [Fact]
    public async Task A_payment_that_nobody_signed_is_found_though_everything_else_fits()
    {
        Transfer stolen = new(new TransferId(9), 2, 1, new Money(100), "mine", 0);
        Block.Payment last = (Block.Payment)Known.Ledger[6];
        Block.Payment forged = new(
            2, new BlockKey(new Token(9, 2), 0), stolen, Outcome.Success, last.Owner);

        await BreaksAsync(await WriteAsync([.. Known.Ledger, forged]), 9, "nobody signed it");
    }

    [Fact]
    public async Task A_receipt_shows_its_payment_alone_and_no_byte_of_it_can_change()
    {
        foreach (Block.Payment payment in Known.Ledger.OfType<Block.Payment>())
        {
            byte[] receipt = await ReceiptAsync(payment.Transfer.Id);
            SourceResult good = await VerifyAsync(receipt);
            good.Report!.Fault.Should().BeNull();
            good.Finding.Should().Contain($"pays client {payment.Transfer.To} {payment.Transfer.Amount}")
                .And.EndWith("signed by the bank");

            for (int place = 0; place < receipt.Length; place += LongRun.Amount(usual: 23, full: 1))
            {
                byte[] changed = [.. receipt];
                changed[place] ^= 1;
                (await VerifyAsync(changed)).Report!.Holds.Should().BeFalse(
                    "byte {0}, '{1}', is changed", place, (char)receipt[place]);
            }
        }
    }

    [PythonFact]
    public async Task The_verifier_in_Python_reads_receipts()
    {
        string receipt = Encoding.UTF8.GetString(await ReceiptAsync(((Block.Payment)Known.Ledger[5]).Transfer.Id));
        Python.Run([Repository.PathOf("tests", "models", "verify.py")], receipt).Should().Be(
            (0, "account 1 pays account 2 12.00: ABORT, block 5\n"));
        (int exit, string output) = Python.Run(
            [Repository.PathOf("tests", "models", "verify.py")], receipt.Replace("\"12.00\"", "\"12.01\""));
        output.Should().StartWith("FAILED ");
        exit.Should().Be(4);
    }

    /// <summary>What `export` writes for blocks.</summary>
    internal static async Task<byte[]> WriteAsync(IReadOnlyList<Block> blocks)
    {
        using MemoryStream output = new();
        await LedgerExport.WriteAsync(new BlockSource(blocks), output, default);
        return output.ToArray();
    }

    private static async Task<byte[]> ReceiptAsync(TransferId id) =>
        (await Receipt.MakeAsync(new BlockSource(Known.Ledger), id, default)).ToBytes();

    private static byte[] Join(string[] lines) => Encoding.UTF8.GetBytes(string.Join('\n', lines) + "\n");

    private async Task BreaksAsync(byte[] file, int line, string because)
    {
        SourceResult result = await VerifyAsync(file);
        result.Report!.Fault.Should().NotBeNull(because);
        VerificationText.Describe([result], null).Should().Contain($"BAD at line {line}: ", because);
    }

    private async Task<SourceResult> VerifyAsync(byte[] file, string? bankKey = null)
    {
        await File.WriteAllBytesAsync(_path, file);
        LedgerSource source = LedgerSources.Find(_path, new(Path.GetTempPath())).Single();
        return await Verification.AuditAsync(source, bankKey, default);
    }

    internal sealed class BlockSource(IReadOnlyList<Block> blocks, Checkpoint? signed = null) : LedgerSource("vectors")
    {
        public override string Kind => "client";

        public override async IAsyncEnumerable<RawBlock> ReadAsync(
            Action<AuditFault> fault, [EnumeratorCancellation] CancellationToken cancellation)
        {
            await Task.CompletedTask;
            for (int i = 0; i < blocks.Count; i++)
            {
                yield return new RawBlock(i, blocks[i].Canonical, null);
            }
        }

        public override Task<Checkpoint?> ReadCheckpointAsync(long? block, CancellationToken cancellation) =>
            Task.FromResult<Checkpoint?>(signed ?? Known.Checkpoint);

        public override Task<AuditReport> AuditAsync(ParallelAudit audit, CancellationToken cancellation) =>
            throw new NotSupportedException();
    }
}
