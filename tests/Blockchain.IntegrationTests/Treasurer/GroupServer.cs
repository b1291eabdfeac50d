using System.Text.RegularExpressions;
using Blockchain.IntegrationTests.Support;
using Blockchain.IntegrationTests.Tabs;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Treasurer;

/// <summary>A machine that runs the manual's commands. It starts the units' commands in place of systemd, and real
/// Caddy with its internal certificates, on free loopback ports under the name bank.test.</summary>
/// <param name="volume">What is mounted at /backups.</param>
/// <param name="ports">Those that replace 443, 8443, 8080 and 8090.</param>
internal sealed class GroupServer(TempFolder volume, int[] ports) : IAsyncDisposable
{
    private readonly TempFolder _disk = new();
    private readonly List<ProcessRunner> _services = [];

    private (string, string)[] Changes =>
    [
        ("bank.example.org:8443", $"bank.test:{ports[1]}"), ("bank.example.org", $"bank.test:{ports[0]}"),
        ("${HOST}:8443", $"bank.test:{ports[1]}"), ("${HOST}", $"bank.test:{ports[0]}"),
        ("127.0.0.1:8080", $"127.0.0.1:{ports[2]}"), ("127.0.0.1:8090", $"127.0.0.1:{ports[3]}"),
        ("/backups", volume.Path),
    ];

    /// <summary>The commands in one section of a page.</summary>
    public static string[] CommandsIn(string page, string heading) =>
    [
        .. Regex.Matches(
                File.ReadAllText(Repository.PathOf("docs", page)).Split($"## {heading}\n")[1].Split("\n## ")[0],
                "(?s)```\n(.*?)\n```")
            .SelectMany(block => block.Groups[1].Value.Split('\n')),
    ];

    /// <returns>The output of the last command.</returns>
    public async Task<string> RunAsync(params string[] commands)
    {
        string output = "";
        foreach (string[] words in commands.Select(line => line.Replace(" --data /var/lib/blockchain", "").Split(' ')))
        {
            switch (words)
            {
                case ["blockchain", .. var arguments]:
                    string[] answer = arguments is ["admin", "release"] ? ["--yes"] : [];
                    RunResult result = await ProcessRunner.RunAsync(_disk, [.. arguments.Select(Adapt), .. answer]);
                    result.ExitCode.Should().Be(0, $"{result}");
                    output = result.Output.Trim();
                    break;
                case ["useradd", .., "--home-dir", var home, _]:
                    Directory.CreateDirectory(Adapt(home));
                    break;
                case ["systemctl", "restart", "caddy"]:
                    await StartCaddyAsync();
                    break;
                case ["systemctl", "enable", "--now", .. var units]:
                    await StartAsync(units);
                    break;
                default:
                    words[0].Should().BeOneOf(["apt", "tar", "ln", "cp"], "ArchiveTests covers the installation");
                    break;
            }
        }

        return output;
    }

    /// <summary>Kills every process, and deletes everything but the volume.</summary>
    public async ValueTask DisposeAsync()
    {
        _services.ForEach(service => service.Kill());
        foreach (ProcessRunner service in _services)
        {
            await service.DisposeAsync();
        }

        _services.Clear();
        _disk.Dispose();
    }

    private string Adapt(string text) =>
        Changes.Aggregate(text, (all, change) => all.Replace(change.Item1, change.Item2));

    private async Task StartAsync(string[] units)
    {
        foreach (string unit in units)
        {
            Dictionary<string, string> environment = new() { ["BLOCKCHAIN__BANK__LISTEN"] = "127.0.0.1:0" };
            _services.Add(ProcessRunner.Start(_disk, environment, SystemdUnit.CommandOf(unit, Changes)));
            await _services[^1].WaitForOutputAsync(unit == "blockchain-bank" ? "web listener at" : "page: ");
        }
    }

    private async Task StartCaddyAsync()
    {
        string offline =
            "admin off\nlocal_certs\nskip_install_trust\nauto_https disable_redirects\ndefault_bind 127.0.0.1";
        await File.WriteAllTextAsync(
            _disk.Sub("Caddyfile"),
            Adapt(File.ReadAllText(Repository.PathOf("scripts/systemd/Caddyfile"))).Replace("admin off", offline));
        _services.Add(ProcessRunner.StartFile(
            TabFactAttribute.Find("caddy")!, _disk,
            new Dictionary<string, string> { ["XDG_DATA_HOME"] = _disk.Path, ["XDG_CONFIG_HOME"] = _disk.Path },
            "run", "--config", _disk.Sub("Caddyfile")));
        await _services[^1].WaitForErrorAsync("certificate obtained successfully");
    }
}
