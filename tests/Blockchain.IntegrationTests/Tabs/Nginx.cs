using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>Serves a web listener as https://bank.test, with the manual's configuration.</summary>
internal static class Nginx
{
    /// <param name="treasurerPort">That of a treasurer's page, to serve as https://treasurer.test; 0 for none.</param>
    public static async Task<ProcessRunner> StartAsync(TempFolder folder, int port, int webPort, int treasurerPort = 0)
    {
        using ECDsa key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using X509Certificate2 certificate = new CertificateRequest("CN=bank.test", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        await File.WriteAllTextAsync(folder.Sub("fullchain.pem"), certificate.ExportCertificatePem());
        await File.WriteAllTextAsync(folder.Sub("privkey.pem"), key.ExportPkcs8PrivateKeyPem());
        string server = (SampleIn("operations.md") + (treasurerPort == 0 ? "" : SampleIn("operations.md", index: 1)))
            .Replace("listen 443", $"listen 127.0.0.1:{port}").Replace(":8080;", $":{webPort};")
            .Replace(":8090;", $":{treasurerPort};").Replace(".example.org", ".test");
        server = Regex.Replace(server, "/etc/ssl/[a-z]+/([^;]+)", file => $"\"{folder.Sub(file.Groups[1].Value)}\"");
        server.Should().ContainAll($"listen 127.0.0.1:{port}", $"127.0.0.1:{webPort}");
        return await RunAsync(folder, server);
    }

    /// <summary>Serves static files instead, with the default caching headers.</summary>
    public static Task<ProcessRunner> ServeAsync(TempFolder folder, int port, string root) => RunAsync(folder, $$"""
        types { text/html html; text/css css; text/javascript js; application/wasm wasm; }
        server { listen 127.0.0.1:{{port}}; root "{{root}}"; gzip_static on; }
        """);

    private static async Task<ProcessRunner> RunAsync(TempFolder folder, string server)
    {
        string[] modules = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
        await File.WriteAllTextAsync(folder.Sub("nginx.conf"), $$"""
            daemon off; master_process off; pid nginx.pid; {{SampleIn("teaching.md")}}
            http { access_log off; {{string.Concat(modules.Select(each => $"{each}_temp_path {each};"))}} {{server}} }
            """);
        ProcessRunner nginx = ProcessRunner.StartFile(
            TabFactAttribute.Find("nginx")!, folder, new Dictionary<string, string>(),
            "-p", folder.Path, "-c", "nginx.conf", "-e", "stderr");
        await Conditions.UntilAsync(() => File.Exists(folder.Sub("nginx.pid")), "nginx runs", ProcessRunner.Patience);
        return nginx;
    }

    private static string SampleIn(string page, int index = 0) => Regex
        .Matches(File.ReadAllText(Repository.PathOf("docs", page)), "(?s)```nginx(.*?)```")[index].Groups[1].Value;
}
