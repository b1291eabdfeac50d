using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Cli.Verbs;

/// <summary>The <c>--bank-key</c> option.</summary>
internal static class BankKeySetting
{
    public static Setting<string> Create() => new(
        "--bank-key", "Hash of the bank's public key, from its operator. Only what that bank has signed counts.",
        "HASH", null, BankKeyHash.Parse);
}
