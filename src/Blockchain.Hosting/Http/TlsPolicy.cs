namespace Blockchain.Hosting.Http;

/// <summary>Whether this server's options call for TLS, and therefore for authentication.</summary>
public sealed class TlsPolicy
{
    public bool IsRequired { get; set; }
}
