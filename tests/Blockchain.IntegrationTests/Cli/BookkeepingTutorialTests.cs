using System.Text.RegularExpressions;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>Runs the commands of bookkeeping.md in a shell, and expects the output that the page shows.</summary>
public sealed partial class BookkeepingTutorialTests
{
    [HledgerFact]
    public async Task The_tutorial_runs_as_written_and_hledger_agrees_with_the_bank()
    {
        using TempFolder data = new();
        string address = $"127.0.0.1:{Ports.Free()}";
        string books = data.Sub("books");
        await using ProcessRunner bank =
            ProcessRunner.Start(data, "bank", "--tls", "--deposit", "0", "--listen", address, "--data", books);
        await bank.WaitForOutputAsync(address);
        Dictionary<string, string> environment = new() { ["BLOCKCHAIN_DATA"] = "books", ["LC_ALL"] = "C.UTF-8" };
        await using ProcessRunner shell = ProcessRunner.StartFile("sh", data, environment, "-e");
        await shell.SendLineAsync($$"""blockchain() { {{TestedProgram.ShellCommand}} "$@" </dev/null; }""");
        string page = await File.ReadAllTextAsync(Repository.PathOf("docs", "bookkeeping.md"));

        foreach (string line in Transcript().Matches(page).SelectMany(block => block.Groups[1].Value.Split('\n')))
        {
            if (!line.StartsWith("$ ", StringComparison.Ordinal))
            {
                // The page omits lines, and in a loop each line comes from another process.
                string output;
                do
                {
                    output = await shell.WaitForOutputAsync(_ => true);
                }
                while (!Words(output).EndsWith(Words(line), StringComparison.Ordinal));

                continue;
            }

            // Otherwise one timeout would have to cover all the commands whose output the page does not show.
            await shell.SendLineAsync("echo previous command done");
            await shell.WaitForOutputAsync("previous command done");
            await shell.SendLineAsync(line[2..]);
        }

        // Books that use a decimal comma must not take the journal's point for a thousands separator.
        await File.WriteAllTextAsync(data.Sub("euro.journal"), "D 1.000,00 EUR\ninclude books.journal\n");
        await shell.SendLineAsync("hledger -f euro.journal balance assets:ledger:ben");
        (await shell.WaitForOutputAsync("EUR")).Trim().Should().StartWith("100,00 EUR");

        shell.CloseInput();
        RunResult result = await shell.WaitForExitAsync();
        result.ExitCode.Should().Be(0, result.ToString());
        result.Output.Should().Contain("assets:ledger:maria");

        string export = Path.Combine(data.Path, "ledger.jsonl");
        string chain = Path.Combine(books, "clients", "ben", "chain.log");
        (await RunAsync("statement", "ben", export, "--output", export)).ExitCode.Should().Be(2);
        (await RunAsync("export", "ben", "--output", chain)).ExitCode.Should().Be(2);
        (await RunAsync("admin", "deposit", "ben", "1000", "cash", "--key", "Receipt-1 "))
            .Errors.Should().Contain("deposited already");
        await File.WriteAllTextAsync(export, (await File.ReadAllTextAsync(export)).Replace("twine", "swine"));
        RunResult forged = await RunAsync("statement", "ben", export);
        (forged.ExitCode, forged.Output).Should().Be((4, string.Empty));

        Task<RunResult> RunAsync(params string[] words) => InProcess.RunAsync(null, [.. words, "--data", books]);
    }

    private static string Words(string line) =>
        string.Concat(line.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(word => $" {word}"));

    [GeneratedRegex("```console\n(.*?)\n```", RegexOptions.Singleline)]
    private static partial Regex Transcript();
}
