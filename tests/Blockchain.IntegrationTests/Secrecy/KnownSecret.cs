namespace Blockchain.IntegrationTests.Secrecy;

/// <summary>A secret, and the valid and mistyped forms in which a user might give it.</summary>
/// <param name="Value">The part that must not be shown.</param>
internal sealed record KnownSecret(string Value, params string[] Forms)
{
    public const string Password = "Kx7qTz94wVbn";
    public const string Passphrase = "qu1nce jazzy 0tter fj0rd";

    private const string Token = "q3Zr8LmW0xT5vKc9HbYd2g";
    private const string OwnerToken = "9f3c1e7ab2d4460c8e5fa1b7c3d9e0f26a4b8c1d5e7f9032b6a8c4d2e1f70953";
    private const string Pin = "n4bQgYhMfWWaL-qgxVrQFaO_TxsrC4Is0V1sFbDwCg";
    private const string Key = "E7uXo2PfLa9Rk1JsYw6NhBt3ZcV8mDq0GiU5xKe4Tb_yA";
    private const string Recovery = "05Q7M-X2K9D-R4TVB-8HZ3N-C6WFJ-1YPGA-E5S0M-7DKXQ-2B9RT-V4N8H-Z3J6C-WF1AY-PG5E0-"
        + "S7MDK-XQ2T9-BRV4H-8NZC3-J6FW1";

    private const string Pem = "MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQg7hTq/2mXc5Vd9Lw+\n"
        + "Zr4Ks8Yb1Nf6Ju3Pe0Ga7Ot2Wi5Dx9Cl4MhRANCAAQv8Bn1Sy6Hk3Uo0Fz7Ep==";

    /// <summary>Whether it could as well be a name, which a command that succeeds may show.</summary>
    public bool IsBare => Value is Token or OwnerToken && Forms[0] == Value;

    /// <param name="port">A loopback port that the test has reserved. No form names another address.</param>
    public static KnownSecret[] All(int port) =>
    [
        new(
            Password,
            $"postgres://bank:{Password}@127.0.0.1:{port}/ledger",
            $"postgresql://bank:{Password}%40x@127.0.0.1:{port}/ledger?sslmode=nonsense",
            $"postgres://127.0.0.1:{port}/ledger?password={Password}",
            $"postgress://bank:{Password}@127.0.0.1:{port}/ledger",
            $"postgres//bank:{Password}@127.0.0.1:{port}/ledger"),
        new(
            Password,
            $"host=127.0.0.1 port={port} user=bank password={Password}",
            $"host=127.0.0.1 port={port} password = 'a \\' {Password}' dbname=ledger",
            $"host=127.0.0.1 port={port} pasword={Password}",
            $"Host=127.0.0.1;Port={port};Password=a {Password};Database=ledger",
            $"Host=127.0.0.1;Port={port};Pwd={Password}"),
        new(
            Password,
            $"http://ann:{Password}@127.0.0.1:{port}",
            $"https://{Password}@127.0.0.1:{port}/path",
            $"ann:{Password}@127.0.0.1:{port}"),
        new(Recovery, $"BANKKEY-{Recovery}", $"BANKEY-{Recovery[..^9]}".ToLowerInvariant(),
            $"BANKKEY {Recovery.Replace('-', ' ')}"),
        new(
            Token,
            $"https://127.0.0.1:{port}/#{Pin}{Token}",
            $"http://127.0.0.1:{port}/#{Pin}{Token[..^3]}",
            $"127.0.0.1:{port}/#{Pin}{Token}",
            $"https://127.0.0.1:{port}/%23{Pin}{Token}"),
        new(Key, $"https://127.0.0.1:{port}/#claim:ann:{Pin[..^1]}{Key}", $"http:/127.0.0.1:{port}/#claim:{Key}"),
        new(Pem, $"-----BEGIN PRIVATE KEY-----\n{Pem}\n-----END PRIVATE KEY-----"),
        new(Token, Token, $"Bearer {Token}", $"-{Token[1..]}", $"{Pin}{Token}"),
        new(OwnerToken, OwnerToken, OwnerToken[1..]),
    ];

    /// <summary>Whether a text holds eight consecutive characters of a secret, in any case.</summary>
    public static bool Shows(string text, string secret) => Enumerable.Range(0, secret.Length - 7)
        .Select(start => secret.Substring(start, 8).Replace(' ', '-'))
        .Any(part => text.Replace(' ', '-').Contains(part, StringComparison.OrdinalIgnoreCase));
}
