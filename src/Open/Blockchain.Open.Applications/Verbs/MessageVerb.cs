using System.CommandLine;
using System.Text.Json;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Open.Applications.Records;
using Blockchain.Open.Applications.Wallet;

namespace Blockchain.Open.Applications.Verbs;

/// <summary><c>blockchain message</c>: signed messages over TCP.</summary>
internal static class MessageVerb
{
    private static readonly Setting<Uri?> To = new(
        "--to", "Server to send the message to. Defaults to the local node.", "HOST:PORT", null,
        text => Uri.TryCreate($"tcp://{text}", UriKind.Absolute, out Uri? server) && server.Port > 0
            && server.Authority == text
            ? server
            : throw new FormatException("expected HOST:PORT, for example 127.0.0.1:7777"));

    private static readonly Option<bool> Json = CommonSettings.Json();

    /// <summary>Makes the verb and the one below it.</summary>
    public static Command Create()
    {
        Signer signer = new();
        Argument<string> text = new("TEXT") { Description = "1 to 70 letters and digits." };
        Command message = new("message", "Sends signed messages over TCP, to a node or to a server of your own.");
        message.Subcommands.Add(Verb.Create(
            "message send",
            "Signs and sends a message, and reports whether the server accepted it.",
            "blockchain message send hello\nblockchain message send hello --to 192.0.2.7:7777",
            [text, To.Option, .. signer.Symbols, Json],
            context => SendAsync(context, signer, context.Parsed.GetRequiredValue(text))).Writes());
        return message;
    }

    private static async Task<int> SendAsync(VerbContext context, Signer signer, string text)
    {
        Uri? named = context.Settings.Read(To);
        bool asJson = context.Settings.Read(Json);
        OwnerKey key = signer.Open(context);
        Uri server = named ?? await FindAsync(signer.Data(context), context.Stopping);
        bool isTaken = await MessageSender.SendAsync(server, key, text, context.Attempt, context.Stopping);
        if (!isTaken && !asJson)
        {
            throw new CliException(
                ExitCode.Failed,
                $"{server.Authority} answered false: it rejected the message. See the server's output for the reason.");
        }

        await context.Output.WriteLineAsync(asJson ? JsonLine.Of(Write) : $"{server.Authority} has the message");
        return isTaken ? ExitCode.Done : ExitCode.Failed;

        void Write(Utf8JsonWriter writer)
        {
            writer.WriteBoolean("response", isTaken);
            if (!isTaken)
            {
                writer.WriteString("outcome", context.Attempt.Outcome.Name());
                writer.WriteString("txid", context.Attempt.Txid);
            }
        }
    }

    private static async Task<Uri> FindAsync(string? data, CancellationToken cancellation)
    {
        Uri node = await OpenSettings.FindNodeAsync(null, data, cancellation);
        int? port = null;
        await NodeAccess.UseAsync(node, async api =>
        {
            port = (await api.GetInfoAsync(cancellation)).Tcp;
            return ExitCode.Done;
        });
        return port is { } open
            ? new UriBuilder("tcp", node.Host, open).Uri
            : throw new CliException(
                ExitCode.Failed,
                $"the node at {node.Authority} has no port for messages. Start it with --tcp 7777, or name a server "
                    + "with --to.");
    }
}
