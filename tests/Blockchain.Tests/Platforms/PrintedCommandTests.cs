using System.Runtime.InteropServices;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;

namespace Blockchain.Tests.Platforms;

/// <summary>Commands that are printed for copying must run in the reader's shell.</summary>
public sealed class PrintedCommandTests
{
    private const string Note = "(in PowerShell, type & before the program's quoted path)";

    [Theory]
    [InlineData(@"C:\bank-1.0\blockchain.exe", @"C:\", @"C:\bank-1.0\blockchain.exe")]
    [InlineData(@"C:\Jane Doe\blockchain.exe", @"c:\jane doe", @".\blockchain.exe")]
    [InlineData(@"C:\Jane Doe\app\blockchain.exe", @"C:\Jane Doe", @".\app\blockchain.exe")]
    [InlineData(@"C:\Jane Doe\blockchain.exe", @"C:\Jane", @"""C:\Jane Doe\blockchain.exe""")]
    [InlineData(@"C:\O'Brien\blockchain.exe", @"D:\", @"""C:\O'Brien\blockchain.exe""")]
    public void A_Windows_command_avoids_quotes_where_it_can(string program, string folder, string expected) =>
        ShellText.WindowsCommand(program, folder).Should().Be(expected);

    [Theory]
    [InlineData("/opt/büro-1.0/blockchain", "/opt/büro-1.0/blockchain")]
    [InlineData("/opt/bank(1)/blockchain", "\"/opt/bank(1)/blockchain\"")]
    [InlineData("/opt/my $bank/blockchain", "\"/opt/my \\$bank/blockchain\"")]
    public void A_Unix_path_is_quoted_if_the_shell_would_interpret_it(string path, string expected) =>
        ShellText.Quote(path, isWindows: false).Should().Be(expected);

    [Theory]
    [InlineData("blockchain ui\nblockchain demo\n", "\"a b\"", true, $"\"a b\" ui\n\"a b\" demo\n{Note}\n")]
    [InlineData("blockchain ui", "\"a b\"", false, "\"a b\" ui")]
    [InlineData("blockchain ui", "dotnet \"a b\"", true, "dotnet \"a b\" ui")]
    [InlineData("no command", "\"a b\"", true, "no command")]
    public void A_quoted_program_gets_one_note_for_PowerShell(
        string text, string command, bool isWindows, string expected) =>
        Invocation.Rewrite(text, command, isWindows).Should().Be(expected);

    [Fact]
    public void What_the_operator_is_to_run_does_not_get_the_local_path() =>
        Invocation.Rewrite("Ask for 'blockchain invite', or run 'blockchain fresh'.", "./local", isWindows: false)
            .Should().Be("Ask for 'blockchain invite', or run './local fresh'.");

    [Theory]
    [InlineData("OSX", "run: xattr -dr com.apple.quarantine \"/opt/my bank/\"")]
    [InlineData("WINDOWS", "may also have blocked it.")]
    [InlineData("LINUX", "instead of copying it.")]
    public void The_advice_for_a_library_names_what_blocks_it(string platform, string expected) =>
        Failures.ExplainLibrary(OSPlatform.Create(platform), "/opt/my bank/").Should().EndWith(expected);

    // Ubuntu 22.04 has systemd 249, and the specifier for the credentials folder came with 251.
    [Fact]
    public void The_systemd_units_do_not_need_version_251() =>
        Repository.Files("scripts/systemd").Select(path => File.ReadAllText(Repository.PathOf(path)))
            .Should().NotBeEmpty().And.NotContain(unit => unit.Contains("%d"));
}
