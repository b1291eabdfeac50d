using System.Globalization;
using System.Text.Json;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;
using Blockchain.Open.Applications.Checks;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Wallet;

/// <summary>What a wallet has and did. Nodes are asked, and none is believed.</summary>
/// <param name="name">Name of the wallet.</param>
/// <param name="asJson">Whether an answer is an object of JSON.</param>
internal sealed class WalletQueries(
    WalletCheck check, KeyFolder folder, string name, OutboxContext context, TextWriter output, bool asJson)
{
    private readonly Address _address = Address.Of(new Ed25519Key(folder.Read(name).PublicKey));

    /// <summary>Says what the wallet has.</summary>
    public async Task<int> BalanceAsync(IReadOnlyList<Uri> nodes, CancellationToken cancellation)
    {
        CheckedAccount found = await check.AskAsync(_address, nodes, cancellation);
        if (!asJson)
        {
            await output.WriteLineAsync(string.Join(
                Environment.NewLine,
                $"wallet {name}: {_address}",
                $"  balance    {Amounts.Text(found.Account.Balance)}",
                $"  spendable  {Amounts.Text(found.Spendable)}",
                $"  checked    up to block {found.Height}{DescribeAgreement(found)}"));
        }

        IReadOnlyList<CheckedTransaction> unconfirmed = await ReportAsync(found, cancellation);
        if (asJson)
        {
            await output.WriteLineAsync(JsonLine.Of(writer => Write(writer, found, unconfirmed)));
        }

        return CodeOf(found);
    }

    /// <summary>Lists the payments of the wallet.</summary>
    /// <param name="last">At most so many, the latest.</param>
    public async Task<int> HistoryAsync(IReadOnlyList<Uri> nodes, int last, CancellationToken cancellation)
    {
        CheckedAccount found = await check.AskAsync(_address, nodes, cancellation);
        IEnumerable<OwnPayment> payments = found.Account.Payments.TakeLast(last);
        foreach (string line in asJson ? payments.Select(ToJson) : ToTable(payments))
        {
            await output.WriteLineAsync(line);
        }

        await ReportAsync(found, cancellation);
        return CodeOf(found);
    }

    private static int CodeOf(CheckedAccount found) =>
        found.Nodes.Any(node => node.IsLying) ? ExitCode.Integrity : ExitCode.Done;

    private async Task<IReadOnlyList<CheckedTransaction>> ReportAsync(
        CheckedAccount found, CancellationToken cancellation)
    {
        await output.FlushAsync(cancellation);
        foreach (string warning in found.Warnings)
        {
            context.Tell(warning);
        }

        using INodeApi best = check.Connect(found.Best);
        OutboxReport report = new(best, NodeAccess.NetworkOf(found.Best.Info!), context) { NodeName = found.Best.Name };
        (string Name, INodeApi Api)[] others =
        [
            .. found.Nodes.Where(node => node != found.Best && (node.Fault is null || node.Fork is not null))
                .Select(node => (node.Name, check.Connect(node))),
        ];
        try
        {
            return await report.ListAsync(_address, found, others, cancellation);
        }
        finally
        {
            Array.ForEach(others, other => other.Api.Dispose());
        }
    }

    private static string DescribeAgreement(CheckedAccount found)
    {
        if (found.Fork is { } fork)
        {
            return $"; the nodes are on different branches from block {fork}";
        }

        int[] heights = [.. found.Nodes.Where(node => node.Fault is null).Select(node => node.Chain.Count - 1)];
        if (heights.Length < 2)
        {
            return ", with one node; it could hide payments. Name more with --node";
        }

        return $"; {heights.Length} nodes agree{(heights.Min() < found.Height ? $" up to block {heights.Min()}" : "")}";
    }

    private void Write(Utf8JsonWriter writer, CheckedAccount found, IReadOnlyList<CheckedTransaction> unconfirmed)
    {
        writer.WriteString("wallet", name);
        writer.WriteString("address", _address.ToString());
        writer.WriteCoins("balance", found.Account.Balance);
        writer.WriteCoins("spendable", found.Spendable);
        writer.WriteNumber("height", found.Height);
        writer.WriteStartArray("nodes");
        foreach (AskedNode node in found.Nodes)
        {
            writer.WriteStartObject();
            writer.WriteString("node", node.Name);
            writer.WriteString("fault", node.Fault);
            writer.WriteEndObject();
        }

        writer.WriteEndArray();
        writer.WriteStartArray("unconfirmed");
        foreach ((SentTransaction sent, TransactionStatus status, _) in unconfirmed)
        {
            writer.WriteStartObject();
            writer.WriteString("txid", sent.Id.ToString());
            writer.WriteString("to", sent.Transaction.Outputs[0].To.ToString());
            writer.WriteCoins("amount", sent.Transaction.Outputs[0].Amount);
            writer.WriteString("key", sent.Request.Key);
            writer.WriteString("state", status.State.ToString().ToLowerInvariant());
            writer.WriteString("reason", status.Reason);
            writer.WriteEndObject();
        }

        writer.WriteEndArray();
    }

    private static string ToJson(OwnPayment payment) => JsonLine.Of(writer =>
    {
        writer.WriteNumber("height", payment.Height);
        writer.WriteCoins("received", payment.Received);
        writer.WriteCoins("sent", payment.Sent);
        writer.WriteString("txid", payment.Id.ToString());
    });

    private static IEnumerable<string> ToTable(IEnumerable<OwnPayment> payments)
    {
        TextTable table = new(">block", ">received", ">sent", "transaction");
        foreach (OwnPayment payment in payments)
        {
            table.Add(
                payment.Height.ToString(CultureInfo.InvariantCulture),
                payment.Received == 0 ? string.Empty : Amounts.Text(payment.Received),
                payment.Sent == 0 ? string.Empty : Amounts.Text(payment.Sent),
                payment.Id.ToString());
        }

        return table.Lines();
    }
}
