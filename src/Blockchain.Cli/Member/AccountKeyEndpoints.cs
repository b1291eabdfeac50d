using Blockchain.Cli.Operations;
using Blockchain.Client;
using Blockchain.Client.Files;
using Blockchain.Host;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Blockchain.Cli.Member;

/// <summary>The page's routes that back up and replace the open account's key.</summary>
internal static class AccountKeyEndpoints
{
    public static void MapAccountKey(this IEndpointRouteBuilder routes)
    {
        routes.MapPost("/page/backup", async (RequestAccount account, MemberClient client) => TypedResults.Bytes(
            await ClientBackupZip.CreateAsync(client.Options.DataDirectory, account.Host.FolderName),
            "application/zip"));
        routes.MapPost("/page/backed-up", (string? publicKey, RequestAccount account, MemberClient client) =>
            BackupMark.Write(
                ClientFolder.PathOf(client.Options.DataDirectory, HolderOf(publicKey, account).FolderName)));
        routes.MapPost("/page/new-key", (string publicKey, RequestAccount account, MemberClient client) =>
            client.ReplaceKeyAsync(HolderOf(publicKey, account)));
    }

    // A repeated request must not replace the new key, and an old backup must not count as one of the new key.
    private static ClientHost HolderOf(string? publicKey, RequestAccount account) =>
        publicKey is null || publicKey == $"{account.Host.PublicKey}"
            ? account.Host
            : throw new CliException(ExitCode.Failed, "the key has been replaced since. Save a new backup.");
}
