using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;
using Blockchain.WebTests.Support;

namespace Blockchain.IntegrationTests.Tabs;

[Collection(BrowserTests.Name)]
public sealed class TabHostingTests(Chromium browser)
{
    [TabFact("nginx")]
    public async Task A_tab_pays_over_HTTPS_through_the_manuals_nginx_configuration()
    {
        int port = Ports.Free();
        await using WebBank bank =
            await WebBank.CreateAsync("--web-url", $"https://bank.test:{port}", "--web-proxy", "127.0.0.1");
        await using ProcessRunner nginx = await StartNginxAsync(bank, port);
        await using Phone bob = new(browser);

        await bob.JoinAsync(bank, "bob");
        await bob.PayAliceAsync("over https");

        (await bob.Page.InnerTextAsync("body")).Should().NotContain("Not encrypted");
        (await bank.MemosAsync()).Should().Equal("over https");
        bob.ExpectNoErrors();
    }

    [TabFact(Firefox.Program)]
    public async Task A_tab_pays_in_Firefox()
    {
        await using WebBank bank = await WebBank.CreateAsync();
        await using Firefox firefox = new();
        await firefox.OpenAsync(bank.Link);

        await firefox.SubmitAsync("Choose an account name", "bob");
        await firefox.SeeAsync("Your account is ready");
        await firefox.EvaluateAsync("location.hash = '#/algorithm'");
        await firefox.SubmitAsync("Lamport clock", "t alice 1 firefox");
        await firefox.SeeAsync("balance 10.00 -> 9.00");

        (await bank.MemosAsync()).Should().Equal("firefox");
    }

    private static async Task<ProcessRunner> StartNginxAsync(WebBank bank, int port)
    {
        TempFolder folder = bank.Office;
        using ECDsa key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using X509Certificate2 certificate = new CertificateRequest("CN=bank.test", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        await File.WriteAllTextAsync(folder.Sub("fullchain.pem"), certificate.ExportCertificatePem());
        await File.WriteAllTextAsync(folder.Sub("privkey.pem"), key.ExportPkcs8PrivateKeyPem());
        string manual = await File.ReadAllTextAsync(Repository.PathOf("docs", "operations.md"));
        string server = Regex.Match(manual, "(?s)```nginx(.*?)```").Groups[1].Value
            .Replace("listen 443", $"listen 127.0.0.1:{port}").Replace(":8080;", $":{bank.WebPort};")
            .Replace("bank.example.org", "bank.test").Replace("/etc/ssl/bank", folder.Path);
        server.Should().ContainAll($"listen 127.0.0.1:{port}", $"127.0.0.1:{bank.WebPort}");
        string[] modules = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
        await File.WriteAllTextAsync(folder.Sub("nginx.conf"), $$"""
            daemon off; master_process off; pid nginx.pid; events {}
            http { access_log off; {{string.Concat(modules.Select(each => $"{each}_temp_path {each};"))}} {{server}} }
            """);
        ProcessRunner nginx = ProcessRunner.StartFile(
            TabFactAttribute.Find("nginx")!, folder, new Dictionary<string, string>(),
            "-p", folder.Path, "-c", "nginx.conf", "-e", "stderr");
        await Conditions.UntilAsync(() => File.Exists(folder.Sub("nginx.pid")), "nginx runs", ProcessRunner.Patience);
        return nginx;
    }
}
