using System.Security.Cryptography;

namespace Blockchain.Core.Bytes;

/// <summary>Creates every ECDSA key. .NET has no implementation in a browser, so that host supplies one.</summary>
public static class PlatformEcdsa
{
    /// <summary>Set once, before any key is used; null for the implementation in .NET.</summary>
    public static Func<ECDsa>? Substitute { get; set; }

    public static ECDsa Create() => Substitute?.Invoke() ?? ECDsa.Create();

    public static ECDsa Create(ECCurve curve)
    {
        ECDsa? key = Substitute?.Invoke();
        key?.GenerateKey(curve);
        return key ?? ECDsa.Create(curve);
    }

    public static ECDsa Create(ECParameters parameters)
    {
        ECDsa? key = Substitute?.Invoke();
        key?.ImportParameters(parameters);
        return key ?? ECDsa.Create(parameters);
    }
}
