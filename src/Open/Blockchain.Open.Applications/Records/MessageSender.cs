using System.Buffers.Binary;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Core.Transactions;

namespace Blockchain.Open.Applications.Records;

/// <summary>A client of the transaction port of a node, or of any server that speaks like it: a length of 2 bytes,
/// big-endian, then JSON, both ways.</summary>
internal static class MessageSender
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);

    /// <summary>Signs a text and sends it.</summary>
    /// <param name="server">Host and port.</param>
    /// <returns>What the server answers.</returns>
    /// <exception cref="CliException">The text is no message, or the server does not answer as it should.</exception>
    public static async Task<bool> SendAsync(
        Uri server, OwnerKey key, string text, WriteAttempt attempt, CancellationToken cancellation)
    {
        Transaction.Message message = new(key.PublicKey, text, nonce: null, default);
        if (TransactionForm.Check(message) is var refusal && refusal != Refusal.None)
        {
            throw new CliException(
                ExitCode.Usage, $"{refusal.Describe()}. For other text, use 'blockchain record add'.");
        }

        Ed25519Signature signature = key.Sign(message.SignedBytes());
        attempt.Txid = $"{new Transaction.Message(key.PublicKey, text, nonce: null, signature).Id}";
        attempt.Advice = "It is safe to send the same text to a node again, because it is recorded only once.";
        byte[] request = Encoding.UTF8.GetBytes(JsonLine.Of(writer =>
        {
            writer.WriteString("sender", message.SenderText);
            writer.WriteString("message", text);
            writer.WriteString("signature", signature.ToString());
        }));
        using CancellationTokenSource patience = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        patience.CancelAfter(Patience);
        try
        {
            return await AskAsync(server, request, attempt, patience.Token);
        }
        catch (Exception fault) when (fault is SocketException or IOException or OperationCanceledException)
        {
            cancellation.ThrowIfCancellationRequested();
            string cause = fault is OperationCanceledException
                ? $"timed out after {Patience.TotalSeconds:0} s"
                : fault.Message.TrimEnd('.');
            throw new CliException(
                ExitCode.Unreachable,
                $"{server.Authority} does not answer: {cause}. Check that a server for signed messages runs there.",
                fault);
        }
        catch (Exception fault) when (fault is JsonException or InvalidOperationException or KeyNotFoundException)
        {
            throw new CliException(
                ExitCode.Failed,
                $"the answer of {server.Authority} is not {{\"response\": true}} or false. Check that a server for "
                    + "signed messages runs there.",
                fault);
        }
    }

    private static async Task<bool> AskAsync(
        Uri server, byte[] request, WriteAttempt attempt, CancellationToken cancellation)
    {
        using TcpClient client = new() { NoDelay = true };
        await client.ConnectAsync(server.DnsSafeHost, server.Port, cancellation);
        await using NetworkStream stream = client.GetStream();
        byte[] length = new byte[sizeof(ushort)];
        BinaryPrimitives.WriteUInt16BigEndian(length, (ushort)request.Length);
        attempt.Begin();
        await stream.WriteAsync((byte[])[.. length, .. request], cancellation);
        await stream.ReadExactlyAsync(length, cancellation);
        byte[] answer = new byte[BinaryPrimitives.ReadUInt16BigEndian(length)];
        await stream.ReadExactlyAsync(answer, cancellation);
        using JsonDocument document = JsonDocument.Parse(answer);
        bool isAccepted = document.RootElement.GetProperty("response").GetBoolean();
        attempt.End(isAccepted ? WriteOutcome.Applied : WriteOutcome.NotApplied);
        return isAccepted;
    }
}
