namespace Blockchain.Host.Http;

/// <summary>Whether this server's options call for TLS, and therefore for authentication.</summary>
internal sealed class TlsPolicy
{
    public bool IsRequired { get; set; }
}
