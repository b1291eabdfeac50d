using System.Runtime.Intrinsics.X86;
using System.Security.Cryptography;
using Blockchain.IntegrationTests.Node;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Releases;

/// <summary>The native archive that scripts/release writes.</summary>
public sealed class ArchiveTests
{
    private static readonly Dictionary<string, string> NoVariables = [];

    [NativeFact]
    public async Task The_unpacked_archive_runs_the_demo_through_a_link_without_dotnet()
    {
        using TempFolder data = new();
        string name = ArchiveName();
        string archive = Repository.PathOf("artifacts", "release", $"{name}.tar.gz");
        File.ReadAllText($"{archive}.sha256").Should()
            .Be($"{Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(archive)))}  {name}.tar.gz\n");

        await using ProcessRunner shell = ProcessRunner.StartFile("sh", data, NoVariables, "-ec", $"""
            mkdir 'a folder' bin
            tar -xzf '{archive}' -C 'a folder'
            tar -czf site.tar.gz -C 'a folder/{name}' browser
            tar -czf manual.tar.gz -C 'a folder/{name}' docs README.md CHANGELOG.md UPGRADING.md
            ln -s "$PWD/a folder/{name}/blockchain" bin
            env -i PATH="$PWD/bin" HOME="$PWD" TMPDIR="$PWD" blockchain demo --port 0 </dev/null
            """);
        RunResult demo = await shell.WaitForExitAsync();

        demo.ExitCode.Should().Be(0, demo.ToString());
        demo.Output.Should().Contain("verified: ").And.Contain("balances sum to 30.00");
        long site = new FileInfo(data.Sub("site.tar.gz")).Length;
        site.Should().BeLessThan(15_000_000);
        long manual = new FileInfo(data.Sub("manual.tar.gz")).Length;
        manual.Should().BeLessThan(1_500_000);
        (new FileInfo(archive).Length - site - manual).Should().BeLessThan(31_000_000);
        string folder = Path.Combine(data.Path, "a folder", name);
        Installation.CheckManual(folder);
        Directory.GetFiles(folder, "*.txt", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(folder, file)).Should().Contain(
            [
                "LICENSE.txt", "THIRD-PARTY-NOTICES.txt", "licenses/libsodium/LICENSE.txt",
                "licenses/Microsoft.NETCore.App/LICENSE.txt", "licenses/Microsoft.AspNetCore.App/LICENSE.txt",
                "browser/THIRD-PARTY-NOTICES.txt", "browser/licenses/BouncyCastle.Cryptography/LICENSE.txt",
                "browser/licenses/Microsoft.NETCore.App/LICENSE.txt",
            ]);
    }

    [NativeFact]
    public Task The_program_serves_the_browser_client_and_the_treasurers_page() =>
        Installation.CheckPagesAsync(TestedProgram.Native!);

    [NativeFact]
    public async Task The_launcher_serves_the_account_page_through_a_link()
    {
        using TempFolder data = new();
        File.CreateSymbolicLink(
            data.Sub("my link"), Path.Combine(Path.GetDirectoryName(TestedProgram.Native)!, "my-account.sh"));

        await using ProcessRunner launcher =
            ProcessRunner.StartFile(data.Sub("my link"), data, NoVariables, "--web-port", "0", "--no-browser");

        using HttpClient http = new();
        string url = (await launcher.WaitForOutputAsync("Your account page: ")).Split(' ')[^1];
        (await http.GetStringAsync(url)).Should().Contain("<title>My account</title>");
    }

    [NativeFact]
    public async Task A_renamed_copy_without_the_libraries_gives_usable_advice()
    {
        using TempFolder data = new();
        string copy = data.Sub("ledger");
        Executable.Copy(TestedProgram.Native!, copy);
        Dictionary<string, string> environment = new() { ["BLOCKCHAIN_COMMAND"] = "" };

        await using ProcessRunner typo = ProcessRunner.StartFile(copy, data, environment, "clien");
        await using ProcessRunner bank =
            ProcessRunner.StartFile(copy, data, environment, "bank", "--listen", "127.0.0.1:0");

        (await typo.WaitForExitAsync()).Errors.Should().Contain($"'\"{copy}\" --help'");
        (await bank.WaitForExitAsync()).Errors.Should().Contain("Keep the unpacked folder").And.Contain("e_sqlite3")
            .And.NotContain("   at ");
    }

    [NativeFact]
    public async Task The_miner_uses_the_widest_vectors_that_the_processor_has()
    {
        string? avx2 = Avx2.IsSupported && ArchiveName().EndsWith("-linux-x64") ? "x86-64-v3" : null;
        (string Hidden, string? Level)[] processors =
        [
            ("", avx2 is not null && Avx512F.VL.IsSupported ? "x86-64-v4" : avx2),
            ("-AVX512F", avx2),
            ("-AVX512F,-AVX2", null),
        ];
        foreach ((string hidden, string? level) in processors)
        {
            using TempFolder data = new();
            await using NodeProcess node = await NodeProcess.StartBehindAsync(
                ["env", $"GLIBC_TUNABLES=glibc.cpu.hwcaps={hidden}"], data, "miner", NodeProcess.Mining(1, 10));

            await node.UntilHeightAsync(20);

            if (OperatingSystem.IsLinux())
            {
                File.ReadLines($"/proc/{node.Process.Id}/maps").Where(line => line.EndsWith("miner.so"))
                    .Select(line => line.Split('/')[^2]).Distinct().SingleOrDefault().Should().Be(level);
            }
        }
    }

    [NativeFact]
    public void The_archive_has_the_files_that_the_setup_page_installs()
    {
        string etc = Path.Combine(Path.GetDirectoryName(TestedProgram.Native)!, "etc");

        Directory.GetFiles(etc, "*", SearchOption.AllDirectories).Select(file => Path.GetRelativePath(etc, file))
            .Should().BeEquivalentTo(
                "caddy/Caddyfile", "default/blockchain", "systemd/system/blockchain-bank.service",
                "systemd/system/blockchain-client@.service", "systemd/system/blockchain-treasurer.service");
        File.ReadAllText(Path.Combine(etc, "../docs/setup.md")).Should().Contain($"/opt/{ArchiveName()}/etc");
    }

    // The first line is "Blockchain VERSION (PLATFORM): ...".
    private static string ArchiveName() =>
        File.ReadLines(Path.Combine(Path.GetDirectoryName(TestedProgram.Native)!, "README.txt")).First()
            .Split("):")[0].Replace(" (", " ").Replace(' ', '-').ToLowerInvariant();
}
