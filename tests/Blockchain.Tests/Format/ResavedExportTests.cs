using System.IO.Pipes;
using System.Text;
using Blockchain.Cli;
using Blockchain.Cli.Ledgers;
using Blockchain.Tests.Platforms;

namespace Blockchain.Tests.Format;

/// <summary><c>verify</c> judges the values in an export or a receipt, not their layout.</summary>
public sealed class ResavedExportTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private static readonly (string Old, string New)[] Tampering =
    [
        ("\"amount\":\"0.10\"", "\"amount\":\"9.10\""),
        ("\"amount\":\"0.10\"", "\"amount\":\"9.10\",\"amount\":\"0.10\""),
        ("\"amount\":\"0.10\"", "\"\\u0061mount\":\"0.10\",\"amount\":\"0.10\""),
        ("\"settled\":true", "\"settled\":true,\"note\":\"refunded\""),
        ("\"settled\":true", "\"settled\":false"),
        ("\"name\":null", "\"name\":\"mallory\""),
        ("\"checkpoint\":{", "\"checkpoint\":{\"\\ud800\":1,"),
        ("\"}}", "\"}}{}"),
    ];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("ledger-crlf.jsonl")]
    [InlineData("receipt-utf16.json")]
    [InlineData("receipt-indented.json")]
    public async Task Files_saved_by_other_tools_verify(string name) =>
        (await VerifyAsync(Input(name))).Should().Contain(": good: ");

    [Theory]
    [InlineData("ledger.jsonl")]
    [InlineData("receipt.json")]
    public async Task Layout_never_changes_the_verdict(string name)
    {
        string text = File.ReadAllText(Input(name));
        string good = await VerifyAsync(Encoding.UTF8.GetBytes(Resaving.Indented(text)));
        good.Should().Contain(": good: ");
        foreach ((string layout, byte[] bytes) in Resaving.Of(text))
        {
            (await VerifyAsync(bytes)).Should().Be(good, layout);
        }

        foreach ((string old, string changed) in Tampering)
        {
            foreach ((string layout, byte[] bytes) in Resaving.Of(text.Replace(old, changed)))
            {
                (await VerifyAsync(bytes)).Should().Contain(": BAD", "of {0} in {1}", changed, layout);
            }
        }
    }

    [Theory]
    [InlineData("latin1", 2)]
    [InlineData("utf-16", 1)]
    [InlineData("utf-16BE", 1)]
    public async Task A_file_that_is_not_UTF_8_and_has_no_byte_order_mark_gets_advice(string encoding, int line)
    {
        string[] lines = File.ReadAllLines(Input("ledger.jsonl"));
        lines[1] = lines[1].Replace("\"memo\":null", "\"memo\":\"März\"");

        (await VerifyAsync(Encoding.GetEncoding(encoding).GetBytes(string.Join('\n', lines))))
            .Should().Contain(": BAD").And.Contain($"line {line} is not UTF-8 text. Save the file as UTF-8");
    }

    [PythonFact]
    public void The_Python_verifier_agrees()
    {
        string[] verifier = [Repository.PathOf("tests", "models", "verify.py")];
        string ledger = File.ReadAllText(Input("ledger.jsonl"));
        string receipt = File.ReadAllText(Input("receipt.json"));

        Python.Run(verifier, '\ufeff' + Resaving.Indented(ledger).Replace('\n', '\r')).Exit.Should().Be(0);
        Python.Run(verifier, $"[{receipt}]").Exit.Should().Be(0);
        foreach ((string old, string changed) in Tampering)
        {
            Python.Run(verifier, receipt.Replace(old, changed)).Exit.Should().Be(4, "of {0}", changed);
        }
    }

    [Fact]
    public async Task A_fault_in_an_indented_file_names_the_line_where_its_block_starts()
    {
        string[] lines = File.ReadAllLines(Input("ledger.jsonl"));
        lines[1] = lines[1].Replace("\"memo\":null", "\"memo\":\"gift\"");
        int start = Resaving.Indented(lines[0]).Count(character => character == '\n') + 1;

        (await VerifyAsync(Encoding.UTF8.GetBytes(Resaving.Indented(string.Join('\n', lines)))))
            .Should().Contain($"BAD at line {start}: ").And.Contain(".memo does not match");
    }

    [UnixFact("/dev/fd")]
    public async Task A_pipe_verifies()
    {
        using AnonymousPipeServerStream pipe = new(PipeDirection.Out);
        using var readEnd = pipe.ClientSafePipeHandle;
        string path = $"/dev/fd/{pipe.GetClientHandleAsString()}";
        pipe.Write(File.ReadAllBytes(Input("ledger.jsonl")));
        pipe.Close();

        (await VerifyAsync(path)).Should().Contain(": good: 14 blocks");
    }

    [Fact]
    public async Task Output_restores_the_canonical_layout_and_a_failure_keeps_the_earlier_file()
    {
        string output = _folder.File("out.jsonl");
        File.WriteAllLines(_folder.File("cut.jsonl"), File.ReadLines(Input("ledger.jsonl")).Take(5));

        (await CommandLine.RunAsync(["export", Input("ledger-crlf.jsonl"), "--output", output])).Should().Be(0);
        (await CommandLine.RunAsync(["export", _folder.File("cut.jsonl"), "--output", output])).Should().Be(4);

        File.ReadAllText(output).Should().Be(File.ReadAllText(Input("ledger.jsonl")));
        Directory.GetFiles(_folder.Path).Should().HaveCount(2);
        string ledger = Input("ledger.jsonl");
        (await CommandLine.RunAsync(["receipt", "01a2aa58ff007502941e26d0c2e50cd9", ledger, "--output", output]))
            .Should().Be(0);
        (await VerifyAsync(output)).Should().Contain("good: client 3 pays client 1 0.10");
    }

    private static string Input(string name) => Repository.PathOf("tests", "fixtures", "inputs", name);

    private Task<string> VerifyAsync(byte[] bytes)
    {
        File.WriteAllBytes(_folder.File("saved"), bytes);
        return VerifyAsync(_folder.File("saved"));
    }

    private async Task<string> VerifyAsync(string path) => VerificationText.Describe(
        [await Verification.AuditAsync(LedgerSources.FindOne(path, new(_folder.Path)), default)], null);
}
