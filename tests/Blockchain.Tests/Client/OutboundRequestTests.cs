using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Payments;
using Blockchain.Records;

namespace Blockchain.Tests.Client;

/// <summary>No third party is contacted: neither a certificate's issuer nor, for loopback, a proxy.</summary>
public sealed class OutboundRequestTests : IDisposable
{
    private readonly TcpListener _thirdParty = new(IPAddress.Loopback, 0);
    private readonly TcpListener _server = new(IPAddress.Loopback, 0);
    private readonly TemporaryFolder _folder = new();

    public OutboundRequestTests()
    {
        _thirdParty.Start();
        _server.Start();
        using KeyPair key = KeyPair.Create();
        File.WriteAllText(_folder.File("token"), "secret");
        File.WriteAllText(_folder.File("key.pem"), key.ExportPem());
    }

    public void Dispose()
    {
        _thirdParty.Dispose();
        _server.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task The_bank_does_not_download_the_issuer_of_a_client_certificate()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync(tls: true);
        SocketsHttpHandler handler = new() { UseProxy = false };
        handler.SslOptions.ClientCertificateContext = CertificateWithIssuerUrl();
        handler.SslOptions.RemoteCertificateValidationCallback = (_, _, _, _) => true;
        using HttpClient http = new(handler);

        using HttpResponseMessage response = await http.GetAsync(new Uri(network.Bank.Address, "/health/live"));

        _thirdParty.Pending().Should().BeFalse();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_caller_does_not_download_the_issuer_of_a_server_certificate(bool package)
    {
        Uri address = new($"https://{_server.LocalEndpoint}");
        using HttpClient http = new(new DirectHandler(address));
        using IPaymentApi api = PaymentApi.Connect(address.ToString(), _folder.Path);
        SslServerAuthenticationOptions options = new() { ServerCertificateContext = CertificateWithIssuerUrl() };

        Task call = package ? api.GetAsync("1") : http.GetAsync(address);
        using TcpClient caller = await _server.AcceptTcpClientAsync().WaitAsync(SmallNetwork.Patience);
        await using SslStream tls = new(caller.GetStream());
        await Xunit.Record.ExceptionAsync(() => tls.AuthenticateAsServerAsync(options));

        await call.Invoking(task => task).Should().ThrowAsync<Exception>("the key is not the expected one");
        _thirdParty.Pending().Should().BeFalse();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_packages_bypass_the_proxy_for_loopback(bool records)
    {
        string address = $"http://{_server.LocalEndpoint}";
        IWebProxy original = HttpClient.DefaultProxy;
        HttpClient.DefaultProxy = new SingleHostProxy(new(address), new($"http://{_thirdParty.LocalEndpoint}"));
        try
        {
            using IPaymentApi api = PaymentApi.Connect(address, _folder.Path);
            using RecordBook book = RecordBook.Open(address);
            _ = records ? book.ReadAsync() : (Task)api.GetAsync("1");

            using Socket first = await Task.WhenAny(_server.AcceptSocketAsync(), _thirdParty.AcceptSocketAsync())
                .Unwrap().WaitAsync(SmallNetwork.Patience);

            first.LocalEndPoint.Should().Be(_server.LocalEndpoint);
        }
        finally
        {
            HttpClient.DefaultProxy = original;
        }
    }

    [Fact]
    public async Task The_API_reference_has_remote_fonts_telemetry_and_chat_turned_off()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        using HttpClient http = new(new DirectHandler(network.Bank.Address));

        (await http.GetStringAsync(new Uri(network.Bank.Address, "/scalar/"))).Should().ContainAll(
            "\"withDefaultFonts\":false", "\"telemetry\":false", "\"agent\":{\"disabled\":true");
    }

    private SslStreamCertificateContext CertificateWithIssuerUrl()
    {
        using ECDsa issuer = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using ECDsa key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        CertificateRequest request = new("CN=peer", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(
            new X509AuthorityInformationAccessExtension(null, [$"http://{_thirdParty.LocalEndpoint}/issuer.cer"]));
        using X509Certificate2 issued = request.Create(
            new X500DistinguishedName("CN=unknown"), X509SignatureGenerator.CreateForECDsa(issuer),
            DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1), [1]);
        using X509Certificate2 withKey = issued.CopyWithPrivateKey(key);
        return SslStreamCertificateContext.Create(
            X509CertificateLoader.LoadPkcs12(withKey.Export(X509ContentType.Pfx), null), null, offline: true);
    }

    /// <summary>The default proxy is process-wide, so this one leaves the traffic of other tests alone.</summary>
    private sealed class SingleHostProxy(Uri target, Uri proxy) : IWebProxy
    {
        public ICredentials? Credentials { get; set; }

        public Uri? GetProxy(Uri destination) => IsBypassed(destination) ? null : proxy;

        public bool IsBypassed(Uri host) => host.Authority != target.Authority;
    }
}
