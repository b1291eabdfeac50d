using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Applications.Watch;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;
using Blockchain.Records;

namespace Blockchain.Open.Applications.Records;

/// <summary>Adds records of applications and lists them.</summary>
/// <param name="asJson">Whether an answer is an object of JSON.</param>
internal sealed class RecordCommands(INodeApi node, OutboxContext context, TextWriter output, bool asJson)
{
    private const string Topic = "records";
    private const int FileBytes = 1 << 20;

    // What every reader of JSON takes for a whole number.
    private const long Numbers = 1L << 53;

    /// <summary>The text of a record.</summary>
    /// <param name="argument">The text itself, or <c>@</c> and the path of a file.</param>
    /// <exception cref="CliException">The file cannot be read, or is called JSON and is none.</exception>
    public static string TextOf(string argument)
    {
        if (!argument.StartsWith('@'))
        {
            return RecordText.Write(RecordText.Read(argument))!;
        }

        string path = argument.Length > 1
            ? argument[1..]
            : throw new CliException(ExitCode.Usage, "'@' must be followed by a file name.");
        try
        {
            string text = ReadFile(path);
            return !path.EndsWith(".json", StringComparison.OrdinalIgnoreCase) ? text
                : JsonNode.Parse(text) is { } data && RecordText.Write(data) is { } written ? written
                : throw new CliException(
                    ExitCode.Usage, $"{path} has no JSON string, object or array in valid Unicode.");
        }
        catch (JsonException fault)
        {
            throw new CliException(ExitCode.Usage,
                $"{path} is not valid JSON: see line {fault.LineNumber + 1}.", fault);
        }
        catch (DecoderFallbackException fault)
        {
            throw new CliException(ExitCode.Usage, $"{path} is not UTF-8 text. Save it as UTF-8.", fault);
        }
        catch (Exception fault) when (fault is FileNotFoundException or DirectoryNotFoundException)
        {
            throw new CliException(ExitCode.Usage, $"there is no file {path}. Specify another.", fault);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new CliException(
                ExitCode.Failed, $"{path} cannot be read: {fault.Message.TrimEnd('.')}. Specify another file.", fault);
        }
    }

    /// <summary>Adds a record and waits until it is in a block.</summary>
    /// <param name="depth">Confirmations to wait for.</param>
    /// <param name="patience">The longest wait.</param>
    /// <exception cref="CliException">The record is too long or empty.</exception>
    public async Task<int> AddAsync(
        string text, OwnerKey key, string? idempotencyKey, int depth, TimeSpan patience, CancellationToken cancellation)
    {
        Transaction.Record record = new((ulong)Random.Shared.NextInt64(Numbers), text, key.PublicKey, default);
        if (TransactionForm.Check(record) is var refusal && refusal != Refusal.None)
        {
            throw new CliException(ExitCode.Usage, $"{refusal.Describe()}.");
        }

        BlockHash network = await node.GetNetworkAsync(cancellation);
        record = record.WithSignature(key.Sign(record.SignedBytes(network)));
        string digest = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
        SendRequest request = new(Topic, $"{key.Address}", $"record {digest}", Key: idempotencyKey);
        Outbox outbox = new(node, network, context) { AwaitsBlock = true };
        Transaction sent = await outbox.SendAsync(request, _ => Task.FromResult<Transaction>(record), cancellation);
        TransactionStatus status = await outbox.WaitAsync(Topic, sent, depth, patience, cancellation);
        await output.WriteLineAsync(asJson
            ? JsonLine.Of(writer =>
            {
                writer.WriteString("txid", sent.Id.ToString());
                writer.WriteNumber("height", status.Height ?? 0);
            })
            : string.Create(CultureInfo.InvariantCulture, $"Record added: block {status.Height}"));
        return ExitCode.Done;
    }

    /// <summary>Lists the records on the chain.</summary>
    public async Task<int> ListAsync(CancellationToken cancellation)
    {
        BlockHash network = await node.GetNetworkAsync(cancellation);
        await new OutboxReport(node, network, context) { ListsUnconfirmed = true }.WarnAsync(Topic, [], cancellation);
        TextTable table = new(">block", "signed by", "record");
        foreach (Record record in await RecordListing.ReadAsync(node, cancellation))
        {
            if (asJson)
            {
                await output.WriteLineAsync(JsonLine.Of(writer => Write(writer, record)));
            }
            else
            {
                table.Add(
                    record.Height.ToString(CultureInfo.InvariantCulture),
                    PlainText.Line(WatchText.Short(record.Writer)),
                    PlainText.Line(RecordText.Write(record.Data) ?? string.Empty));
            }
        }

        foreach (string line in asJson ? [] : table.Lines())
        {
            await output.WriteLineAsync(line);
        }

        return ExitCode.Done;
    }

    // A record keeps its text exactly, line endings included. A pipe has no length to check first.
    private static string ReadFile(string path)
    {
        using StreamReader reader = new(path, new UTF8Encoding(true, throwOnInvalidBytes: true));
        char[] text = new char[FileBytes + 1];
        int length = reader.ReadBlock(text);
        return length <= FileBytes
            ? new string(text, 0, length)
            : throw new CliException(ExitCode.Usage, $"{path} is longer than the maximum record size.");
    }

    private static void Write(Utf8JsonWriter writer, Record record)
    {
        writer.WriteNumber("height", record.Height);
        writer.WriteString("txid", record.Txid);
        writer.WriteString("writer", record.Writer);
        writer.WritePropertyName("data");
        record.Data.WriteTo(writer);
    }
}
