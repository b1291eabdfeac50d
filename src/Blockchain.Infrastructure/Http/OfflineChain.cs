using System.Security.Cryptography.X509Certificates;

namespace Blockchain.Infrastructure.Http;

/// <summary>Certificate validation without network access. By default .NET fetches the issuer URL in a peer's
/// certificate before any callback runs, which lets an unauthenticated peer make this process send requests.</summary>
#if PAYMENTS_PACKAGE
internal static class OfflineChain
#else
public static class OfflineChain
#endif
{
    /// <summary>Creates a policy that downloads neither issuers nor revocation lists.</summary>
    public static X509ChainPolicy Policy() => new()
    {
        DisableCertificateDownloads = true,
        RevocationMode = X509RevocationMode.NoCheck,
    };
}
