using System.Text;
using Blockchain.Cli;
using Blockchain.Cli.Ledgers;
using Blockchain.Client.Receipts;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Tests.Format;

namespace Blockchain.Tests.Scenarios.Bookkeeping;

/// <summary>Gives a sample ledger to <c>verify</c>, a client and both independent verifiers.</summary>
internal sealed class Verifiers(SampleBooks books) : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private string ExportPath => _folder.File("export.jsonl");

    private ExportTests.BlockSource Source => new(books.Blocks, books.Checkpoint);

    public void Dispose() => _folder.Dispose();

    /// <summary>Appends blocks under a valid checkpoint. Every verifier must accept the ledger up to them and no
    /// further.</summary>
    public async Task ShouldRejectAsync(Block[] forged)
    {
        int honest = books.Blocks.Count;
        CheckIndependently();
        books.Blocks.AddRange(forged);
        LedgerChain client = new(new LedgerState(), new EcdsaP256());
        client.Insert(books.Blocks, 0);
        string export = await ExportAsync();

        (await VerifyAsync(export)).Report!.Fault!.Index.Should().BeGreaterThanOrEqualTo(honest);
        (await CommandLine.RunAsync(["verify", ExportPath, "--data", _folder.Path])).Should().Be(4);
        ExpectFromPython(export, 4, [.. Enumerable.Range(honest, forged.Length).Select(at => $"FAILED block {at}:")]);
        FluentActions.Invoking(CheckIndependently).Should().Throw<InvalidDataException>();
        client.Settle(books.Checkpoint.Index, books.Checkpoint.Hash, (_, _, _) => { })
            .Should().Be(SettleResult.Invalid);
        client.SettledCount.Should().Be(honest, "a client settles no part of it");
    }

    /// <summary>Checks one receipt for each operation in this format.</summary>
    public async Task ShouldAcceptReceiptsAsync(byte format)
    {
        IEnumerable<Block> movements = books.Blocks.Where(each => each.Format == format && each.Movement is not null);
        foreach (Block block in movements.DistinctBy(block => block.Operation))
        {
            string receipt = Encoding.UTF8.GetString(
                (await Receipt.MakeAsync(Source, block.Movement!.Value.Transfer.Id, default)).ToBytes());
            (await VerifyAsync(receipt)).Report!.Fault.Should().BeNull("of {0}", block.Operation);
            (await VerifyAsync(receipt.Replace(":05.000Z", ":06.000Z"))).Report!.Holds.Should().BeFalse();
            ExpectFromPython(receipt, 0, $"block {books.Blocks.IndexOf(block)}");
        }
    }

    public static void ExpectFromPython(string input, int exit, params string[] anyOf)
    {
        if (Python.IsThere)
        {
            (int Exit, string Output) result = Python.Run([Repository.PathOf("tests", "models", "verify.py")], input);
            result.Output.Should().ContainAny(anyOf);
            result.Exit.Should().Be(exit);
        }
    }

    public long[] CheckIndependently()
    {
        IndependentLedger ledger = new();
        books.Blocks.ForEach(block => ledger.Add(block.Canonical.ToArray()));
        ledger.Finish();
        return [.. ledger.Balances.Values];
    }

    public async Task<string> ExportAsync()
    {
        using MemoryStream output = new();
        await LedgerExport.WriteAsync(Source, output, default);
        return Encoding.UTF8.GetString(output.ToArray());
    }

    public async Task<SourceResult> VerifyAsync(string text)
    {
        await File.WriteAllTextAsync(ExportPath, text);
        return await Verification.AuditAsync(LedgerSources.Find(ExportPath, new(_folder.Path)).Single(), default);
    }
}
