using System.Globalization;
using System.Text;
using System.Text.Json;
using Blockchain.Client.Receipts;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Audit;

namespace Blockchain.Cli.Ledgers;

/// <summary>Shows what a verification found, for people and for programs.</summary>
public static class VerificationText
{
    /// <summary>Index of a fault that is in no block, but in the file as a whole.</summary>
    public const long NoBlock = -1;

    private static readonly JsonWriterOptions Readable = new()
    {
        Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>A line or two per source, and one about all of them together.</summary>
    public static string Describe(IReadOnlyList<SourceResult> results, Parting? parting)
    {
        StringBuilder text = new();
        foreach (SourceResult result in results)
        {
            text.AppendLine(Describe(result));
        }

        if (results.Count(result => result.Checks.Count == 0) > 1)
        {
            text.AppendLine(parting is null ? Agreement(results) : Describe(parting));
            foreach (string line in parting is null ? Confirmations(results) : [])
            {
                text.AppendLine(line);
            }

            if (parting?.Index > 0 && results.Any(result => result.Kind == "node"))
            {
                text.AppendLine("Running nodes may briefly differ in their latest blocks. Try again.");
            }
        }

        return text.ToString();
    }

    /// <summary>One JSON object with everything.</summary>
    public static string ToJson(IReadOnlyList<SourceResult> results, Parting? parting)
    {
        using MemoryStream bytes = new();
        using (Utf8JsonWriter json = new(bytes, Readable))
        {
            json.WriteStartObject();
            json.WriteString("command", "verify");
            json.WriteBoolean("holds", results.All(Holds) && parting is null);
            json.WriteStartArray("sources");
            foreach (SourceResult result in results)
            {
                Write(json, result);
            }

            json.WriteEndArray();
            Write(json, parting);
            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(bytes.ToArray());
    }

    private static bool Holds(SourceResult result) => result is { Report.Holds: true, Failure: null };

    private static string Describe(SourceResult result)
    {
        if (result.Report is not { } report)
        {
            return $"{result.Title}: not verified: {result.Failure}";
        }

        if (result.Receipt is { } receipt)
        {
            return string.Join($"{Environment.NewLine}  ", Describe(result, receipt).OfType<string>());
        }

        if (report.Fault is { } fault)
        {
            string place = fault.Index == NoBlock ? string.Empty
                : result.Kind is "file" or "chain" ? $" at line {result.FaultLine ?? fault.Index + 1}"
                : $" at block {fault.Index}";
            return $"{result.Title}: BAD{place}: {fault.Explanation}";
        }

        string note = string.Concat(result.Recency.Describe(TimeProvider.System.GetUtcNow()).Append(result.Note)
            .Append(result.Failure).OfType<string>().Select(line => $"{Environment.NewLine}  {line}"));
        if (result.Finding is { } finding)
        {
            return $"{result.Title}: good: {finding}{note}";
        }

        Authentication counted = result.Authentication ?? new(report);
        string unconfirmed = string.Concat(ListUnconfirmed(counted).Select(each => $"{Environment.NewLine}  {each}"));
        string sums = report.Reconciliation is { } line ? $"{Environment.NewLine}  {line}" : string.Empty;
        string tail = report.Unfinished == 0
            ? string.Empty
            : $"; not counted: the last {Plural(report.Unfinished, "block")} (incomplete request or view change)";
        string verdict = result.Failure is null ? "good" : "valid, but NOT PROVEN";
        return $"{result.Title}: {verdict}: {Plural(report.Count, "block")}, head {report.Head.Short}, "
            + $"{Plural(report.Transfers, "transfer")}, "
            + $"{Plural(report.Accounts, "account")} with {report.Total} in all, "
            + $"{counted.Summary}{tail}{sums}{unconfirmed}{note}";
    }

    private static string?[] Describe(SourceResult result, Receipt receipt)
    {
        string verdict = result switch
        {
            _ when result.Checks.Any(check => check.IsContradicted) => "BAD: a ledger contradicts this receipt",
            { Report.Fault: { } fork } => $"BAD: {fork.Explanation}. This receipt",
            { Checks.Count: > 0, IsInLedger: false } => "valid, but NOT CONFIRMED by the ledger",
            _ when receipt.Outcome != Outcome.Success => "valid, but NOT PAID",
            { Failure: not null } => "valid, but NOT PROVEN",
            _ => "good",
        };
        return
        [
            $"{result.Title}: {verdict}: {result.Finding}",
            result.Failure,
            .. result.Checks.Select(check => check.Explanation).DefaultIfEmpty(
                "a receipt alone does not prove that the ledger still holds it, or that an account's owner signed it. "
                    + "To check that, verify it together with the ledger"),
            result.Note,
        ];
    }

    /// <summary>A line for each of the last unconfirmed blocks.</summary>
    internal static IEnumerable<string> ListUnconfirmed(Authentication counted)
    {
        IEnumerable<string> lines =
            counted.LastUnconfirmed.Select(block => $"unconfirmed: block {block.Index}  {block.Text}");
        long omitted = counted.Unconfirmed - counted.LastUnconfirmed.Count;
        return omitted > 0 ? lines.Prepend($"unconfirmed: {Plural(omitted, "block")} not listed, then") : lines;
    }

    private static string Agreement(IReadOnlyList<SourceResult> results)
    {
        SourceResult[] read = [.. results.Where(result => result.Hashes.Count > 0)];
        if (read.Length < 2)
        {
            return results.Any(each => each is { Receipt: not null, Report.Holds: false })
                ? "The sources contradict each other. Keep them as evidence."
                : "Nothing to compare.";
        }

        if (read.Any(result => result.IsRolledBack))
        {
            return "The bank has dropped blocks that it signed. Keep the other sources as evidence.";
        }

        // A fault need not be in the blocks.
        string each = read.Length == 2 ? "both" : $"all {read.Length}";
        string all = read.Any(result => result.Report is { Fault: not null })
            ? $"Apart from that, {each}"
            : $"{char.ToUpperInvariant(each[0])}{each[1..]}";
        long longest = read.Max(result => result.Length);
        SourceResult[] shorter = [.. read.Where(result => result.Length < longest)];
        string equal = $"{read.Length - shorter.Length} with {Plural(longest, "block")}";
        return shorter.Length == 0
            ? $"{all} are equal: {Plural(longest, "block")}."
            : $"{all} agree: {equal}, and the beginning of it at "
                + string.Join(
                    ", ", shorter.Select(result => $"{result.Title} ({Plural(result.Length, "block")})"))
                + ".";
    }

    private static IEnumerable<string> Confirmations(IReadOnlyList<SourceResult> agreeing) =>
        from result in agreeing
        where result.Authentication?.Unconfirmed > 0
        let other = agreeing.FirstOrDefault(each => each.Length >= result.Hashes.Count
            && each.Report is { Holds: true } report && report.Checkpoint?.Index >= result.Hashes.Count - 1)
        where other is not null
        select $"The checkpoint in {other.Title} confirms the remaining blocks of {result.Title}.";

    private static string Describe(Parting parting)
    {
        string what = parting.Index == 0 ? "They are different ledgers" : $"They part at block {parting.Index}";
        IEnumerable<string> branches = parting.Branches.Select(branch =>
            $"  {Short(branch.Hash)}{(branch.Signed ? ", signed by the bank," : string.Empty)} at "
                + string.Join(", ", branch.Sources));
        return $"{what}:{Environment.NewLine}{string.Join(Environment.NewLine, branches)}";
    }

    // The hashes of the open network begin with zeros, which show the work.
    private static string Short(Hash hash) =>
        hash.ToString().TrimStart('0') is { Length: >= 8 and < 62 } digits ? digits[..8] : hash.Short;

    /// <summary>A number and what it counts.</summary>
    internal static string Plural(long count, string noun) =>
        string.Create(CultureInfo.InvariantCulture, $"{count:N0} {noun}{(count == 1 ? string.Empty : "s")}");

    private static void Write(Utf8JsonWriter json, SourceResult result)
    {
        json.WriteStartObject();
        json.WriteString("source", result.Title);
        json.WriteString("kind", result.Kind);
        AuditReport? report = result.Report;
        json.WriteBoolean("holds", Holds(result));
        json.WriteString("failure", result.Failure);
        json.WriteString("note", result.Note);
        json.WriteString("bankKey", result.BankKey);
        json.WriteString("lastBlockTime", result.Recency.LastBlock?.UtcDateTime.ToString("O"));
        json.WriteString("backupTime", result.Recency.Backup?.UtcDateTime.ToString("O"));
        if (report is not null)
        {
            json.WriteNumber("blocks", report.Count);
            json.WriteString("head", report.Head.ToString());
            json.WriteNumber("transfers", report.Transfers);
            if (result.Kind is not ("node" or "chain"))
            {
                json.WriteNumber("accounts", report.Accounts);
                json.WriteString("total", report.Total.ToString());
                json.WriteString("deposits", report.Deposits.ToString());
                json.WriteString("withdrawals", report.Withdrawals.ToString());
                json.WriteNumber("unfinished", report.Unfinished);
                json.WriteNumber("unsigned", report.Unfinished);
                Authentication counted = result.Authentication ?? new(report);
                Write(json, counted with { Report = report }, isReceipt: result.Kind == "receipt");
                Write(json, report.Checkpoint);
            }

            Write(json, report.Fault);
        }

        if (result.Receipt is { } receipt)
        {
            Write(json, receipt, result);
        }

        json.WriteEndObject();
    }

    private static void Write(Utf8JsonWriter json, Authentication counted, bool isReceipt)
    {
        json.WriteBoolean("authenticated", isReceipt ? counted.Report.Holds : counted.IsSigned);
        json.WriteNumber("unconfirmed", counted.Unconfirmed);
        json.WriteStartArray("unconfirmedBlocks");
        foreach ((long index, string text) in counted.LastUnconfirmed)
        {
            json.WriteStartObject();
            json.WriteNumber("index", index);
            json.WriteString("text", text);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    private static void Write(Utf8JsonWriter json, Checkpoint? checkpoint)
    {
        if (checkpoint is null)
        {
            json.WriteNull("checkpoint");
            return;
        }

        json.WriteStartObject("checkpoint");
        json.WriteNumber("index", checkpoint.Index);
        json.WriteString("hash", checkpoint.Hash.ToString());
        json.WriteString("signature", checkpoint.Signature.ToString());
        json.WriteEndObject();
    }

    private static void Write(Utf8JsonWriter json, AuditFault? fault)
    {
        if (fault is null)
        {
            json.WriteNull("fault");
            return;
        }

        json.WriteStartObject("fault");
        json.WriteNumber("index", fault.Index);
        json.WriteString("kind", fault.Kind.ToString());
        json.WriteString("explanation", fault.Explanation);
        json.WriteEndObject();
    }

    private static void Write(Utf8JsonWriter json, Receipt receipt, SourceResult result)
    {
        json.WriteStartObject("receipt");
        json.WriteString("ledger", receipt.Ledger.ToString());
        json.WriteNumber("index", receipt.Index);
        json.WriteString("txid", receipt.Transfer.Id.ToString());
        json.WriteString("operation", receipt.Payment.Operation);
        json.WriteString("status", receipt.Outcome.Status());
        json.WriteString("reason", receipt.Outcome.Reason());
        json.WriteNumber("from", receipt.Transfer.From);
        json.WriteNumber("to", receipt.Transfer.To);
        json.WriteString("amount", receipt.Transfer.Amount.ToString());
        json.WriteString("memo", receipt.Transfer.Memo);
        json.WriteNumber("signer", receipt.Transfer.Signer);
        json.WriteBoolean("inLedger", result.IsInLedger);
        json.WriteStartArray("ledgers");
        foreach (ReceiptCheck check in result.Checks)
        {
            json.WriteStartObject();
            json.WriteString("source", check.Source);
            json.WriteString("verdict", check.Verdict);
            json.WriteString("explanation", check.Explanation);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    private static void Write(Utf8JsonWriter json, Parting? parting)
    {
        if (parting is null)
        {
            json.WriteNull("parting");
            return;
        }

        json.WriteStartObject("parting");
        json.WriteNumber("index", parting.Index);
        json.WriteStartArray("branches");
        foreach (Branch branch in parting.Branches)
        {
            json.WriteStartObject();
            json.WriteString("hash", branch.Hash.ToString());
            json.WriteBoolean("signed", branch.Signed);
            json.WriteStartArray("sources");
            foreach (string source in branch.Sources)
            {
                json.WriteStringValue(source);
            }

            json.WriteEndArray();
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }
}
