using System.Text.Json;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;
using Blockchain.Open.Core;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Wallet;

/// <summary>What a payment is made with.</summary>
/// <param name="To">An address, or the name of a wallet on this machine.</param>
/// <param name="Amount">How much arrives; null for all that there is.</param>
/// <param name="Fee">What the miner gets; null for the usual.</param>
/// <param name="Depth">Confirmations to wait for; 0 for none.</param>
/// <param name="Patience">The longest wait.</param>
/// <param name="Key">The idempotency key; null for none.</param>
internal sealed record SendOrder(
    string To, Coins? Amount, Coins? Fee, int Depth, TimeSpan Patience, string? Key = null);

/// <summary>The commands of one wallet.</summary>
/// <param name="asJson">Whether an answer is an object of JSON.</param>
internal sealed class WalletCommands(KeyFolder folder, string name, TextWriter output, bool asJson)
{
    /// <summary>Makes the wallet.</summary>
    /// <param name="passphrases">Gives the passphrase of the new key; null leaves it plain.</param>
    public int New(PassphraseSource? passphrases)
    {
        folder.EnsureFree(name);
        string? passphrase = passphrases?.Choose($"wallet {name}");
        OwnerKey key = OwnerKeys.AddNew(folder, name, passphrase);
        string path = folder.PathOf(name);
        Answer(
            writer =>
            {
                writer.WriteString("wallet", name);
                writer.WriteString("address", key.Address.ToString());
                writer.WriteString("public_key", key.PublicKey.ToString());
                writer.WriteBoolean("sealed", passphrase is not null);
                writer.WriteString("file", path);
            },
            $"wallet {name}: {key.Address}",
            $"  {path}, {(passphrase is null ? "not encrypted" : "encrypted")}");
        return ExitCode.Done;
    }

    /// <summary>Says where the wallet is paid.</summary>
    public int ShowAddress()
    {
        Address address = AddressOf(name);
        Answer(
            writer =>
            {
                writer.WriteString("wallet", name);
                writer.WriteString("address", address.ToString());
            },
            address.ToString());
        return ExitCode.Done;
    }

    /// <summary>Pays.</summary>
    /// <exception cref="CliException">There is not enough, or the receiver is none.</exception>
    public async Task<int> SendAsync(
        INodeApi node, SendOrder order, PassphraseSource passphrases, OutboxContext context,
        CancellationToken cancellation)
    {
        Address to = ReceiverOf(order.To);
        Address own = AddressOf(name);
        BlockHash network = await node.GetNetworkAsync(cancellation);
        Outbox outbox = new(node, network, context) { AwaitsBlock = order.Depth > 0 };
        SendRequest request =
            new($"{own}", $"{own}", $"{order.Amount?.ToString() ?? "all"} to {to}", order.Fee?.ToString(), order.Key);
        Transaction? payment = await outbox.RepeatAsync(request, cancellation);
        if (payment is null)
        {
            if (order.Key is not null)
            {
                UnstoredPayments unstored = new(node, new SentStore(context.Data, network), own);
                await context.SettleAsync(await unstored.FindAsync(to, cancellation), cancellation);
            }

            // The wallet must not be locked while its passphrase is typed.
            OwnerKey owner = OwnerKeys.Open(folder, name, passphrases);
            payment = await outbox.SendAsync(request, earlier => SignAsync(owner, earlier), cancellation);
        }

        ShowSent(payment);
        if (order.Amount is null && payment.Sources().Count() == OpenLimits.Inputs)
        {
            string repeat = order.Key is null ? "repeat the command" : "repeat the command with a new key";
            Remark($"one transfer spends at most {OpenLimits.Inputs} coins: {repeat} if any are left");
        }

        return await FinishAsync(node, outbox, new(payment, request), order.Depth, order.Patience, cancellation);

        async Task<Transaction> SignAsync(OwnerKey owner, IReadOnlyList<CheckedTransaction> earlier)
        {
            PaymentPlan plan = new(order, await node.GetCoinsAsync(own, cancellation));
            Selection chosen = plan.Choose(request, earlier) ?? throw await plan.RefuseAsync(node, own, cancellation);
            return PaymentMaker.Make(chosen, to, chosen.Amount, owner, network);
        }
    }

    /// <summary>Resubmits a payment or record that any wallet of the data folder has signed.</summary>
    /// <param name="depth">Confirmations to wait for; 0 for none.</param>
    public async Task<int> ResendAsync(
        INodeApi node, TransactionId id, int depth, TimeSpan timeout, OutboxContext context,
        CancellationToken cancellation)
    {
        Outbox outbox = new(node, await node.GetNetworkAsync(cancellation), context) { AwaitsBlock = depth > 0 };
        SentTransaction sent = outbox.Get(id);
        await outbox.ResendAsync(sent, cancellation);
        ShowSent(sent.Transaction);
        return await FinishAsync(node, outbox, sent, depth, timeout, cancellation);
    }

    private async Task<int> FinishAsync(
        INodeApi node, Outbox outbox, SentTransaction sent, int depth, TimeSpan timeout, CancellationToken cancellation)
    {
        if (depth == 0)
        {
            if (!asJson && await FindDelayAsync().OrNullOnFailureAsync(cancellation) is { } delay)
            {
                Remark($"unconfirmed: {delay}");
            }

            return ExitCode.Done;
        }

        TransactionStatus status =
            await outbox.WaitAsync(sent.Request.Topic, sent.Transaction, depth, timeout, cancellation);
        Answer(
            writer =>
            {
                writer.WriteString("event", "confirmed");
                writer.WriteString("txid", sent.Id.ToString());
                writer.WriteNumber("height", status.Height ?? 0);
                writer.WriteNumber("confirmations", status.Confirmations);
            },
            $"confirmed in block {status.Height}, {TransactionStatus.Count(status.Confirmations)}");
        return ExitCode.Done;

        // A resubmitted transaction may be in a block already.
        async Task<string?> FindDelayAsync() =>
            await node.FindTransactionAsync($"{sent.Id}", cancellation) is { Status: TransactionStatusDto.Pending }
                ? await new MinerSearch(node, TimeProvider.System).FaultAsync(cancellation)
                : null;
    }

    private Address ReceiverOf(string text)
    {
        bool isName = !text.StartsWith("0x", StringComparison.OrdinalIgnoreCase);
        if (isName && folder.Names().Contains(text))
        {
            return AddressOf(text);
        }

        string unknown = isName ? "no local wallet has this name, and " : string.Empty;
        AddressFault fault = Address.Parse(text, out Address address);
        return fault == AddressFault.None
            ? address
            : throw new CliException(
                ExitCode.Usage,
                $"'{PlainText.Of(text)}' is not a valid payee: {unknown}{Address.Describe(fault)}.");
    }

    private Address AddressOf(string wallet) => Address.Of(new Ed25519Key(folder.Read(wallet).PublicKey));

    private void Answer(Action<Utf8JsonWriter> json, params IEnumerable<string> lines) =>
        WriteLines(asJson ? [JsonLine.Of(json)] : lines);

    private void WriteLines(IEnumerable<string> lines)
    {
        foreach (string line in lines)
        {
            output.WriteLine(line);
        }

        output.Flush();
    }

    private void Remark(string text) => WriteLines(asJson ? [] : [$"  {text}"]);

    private void ShowSent(Transaction transaction)
    {
        if (transaction is not Transaction.Payment { Outputs: [var paid, ..] } payment)
        {
            Answer(WriteEvent, $"sent {transaction.Label()}");
            return;
        }

        Coins change = payment.Outputs is [_, var returned] ? returned.Amount : Coins.Zero;
        Answer(
            writer =>
            {
                WriteEvent(writer);
                writer.WriteString("to", paid.To.ToString());
                writer.WriteCoins("amount", paid.Amount);
                writer.WriteCoins("fee", payment.Fee);
                writer.WriteCoins("change", change);
            },
            $"sent {Text(paid.Amount)} to {paid.To}",
            $"  fee {Text(payment.Fee)}, change {Text(change)}, transaction {payment.Id}");

        void WriteEvent(Utf8JsonWriter writer)
        {
            writer.WriteString("event", "sent");
            writer.WriteString("txid", transaction.Id.ToString());
        }
    }

    private static string Text(Coins amount) => Amounts.Text(amount);
}
