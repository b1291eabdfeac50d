using System.CommandLine;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Open.Applications.Checks;
using Blockchain.Open.Applications.Nodes;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Core;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Verbs;

/// <summary><c>blockchain wallet</c>: keys that own coins of the open network, and what to do with them.</summary>
internal static class WalletVerb
{
    private const int MostEntries = 100_000;

    private static readonly Setting<string> Wallet = new(
        "--name", "Name of the wallet.", "NAME", RewardWallet.DefaultName, Texts.Name);

    private static readonly Setting<string> Data = CommonSettings.Data();
    private static readonly Setting<string?> Passphrase = PassphraseSource.Option();
    private static readonly Setting<Uri?> Node = OpenSettings.Node();
    private static readonly Option<string[]> Nodes = OpenSettings.Nodes();
    private static readonly Option<bool> Json = CommonSettings.Json();
    private static readonly Setting<int> Confirmations = OpenSettings.Confirmations();
    private static readonly Setting<TimeSpan> Patience = OpenSettings.Patience();

    private static readonly Option<bool> Wait = new("--wait")
    {
        Description = "Wait until the transfer is confirmed. --confirmations implies it.",
    };

    /// <summary>Makes the verb and those below it.</summary>
    public static Command Create()
    {
        Command wallet = new("wallet", "Manages open network wallets: keys, balances and transfers.");
        wallet.Subcommands.Add(New());
        wallet.Subcommands.Add(Verb.Create(
            "wallet address",
            "Prints the wallet's receiving address.",
            "blockchain wallet address --name alice",
            [Wallet.Option, Data.Option, Json],
            context => Task.FromResult(Commands(context, Console.Out).ShowAddress())));
        wallet.Subcommands.Add(Verb.Create(
            "wallet list",
            "Lists the wallets on this machine.",
            "blockchain wallet list",
            [Data.Option, Json],
            context => Task.FromResult(new WalletList(
                Folder(context), Console.Out, Console.Error, context.Settings.Read(Json)).Show())));
        wallet.Subcommands.Add(Checking(
            "balance", "Shows the wallet's total and spendable balance.",
            "blockchain wallet balance\nblockchain wallet balance --node 127.0.0.1:8100 --node HOST:8100", [],
            (context, queries, nodes) => queries.BalanceAsync(nodes, context.Stopping)));
        wallet.Subcommands.Add(Send());
        wallet.Subcommands.Add(Resend());
        wallet.Subcommands.Add(History());
        return wallet;
    }

    private static Command New()
    {
        Option<bool> plain = new("--plain")
        {
            Description = "Store the key unencrypted. Anyone who can read the file can spend its coins.",
        };
        return Verb.Create(
            "wallet new",
            "Creates a wallet: a key file encrypted with a passphrase.",
            "blockchain wallet new --name alice\nblockchain wallet new --name test --plain",
            [Wallet.Option, plain, Passphrase.Option, Data.Option, Json],
            context =>
            {
                bool isPlain = context.Settings.Read(plain);
                PassphraseSource passphrases = PassphraseSource.Of(context.Settings.Read(Passphrase));
                if (isPlain && context.Settings.IsGiven(Passphrase))
                {
                    context.Settings.Fault("--plain and --passphrase-file cannot be used together");
                }

                return Task.FromResult(Commands(context, Console.Out).New(isPlain ? null : passphrases));
            });
    }

    private static Command Sending(
        string name,
        string description,
        string examples,
        IReadOnlyList<Symbol> symbols,
        Func<VerbContext, WalletCommands, INodeApi, Task<int>> run) => Verb.Create(
            $"wallet {name}",
            description,
            examples,
            [.. symbols, Wallet.Option, Node.Option, Data.Option, Json],
            async context =>
            {
                Uri? address = context.Settings.Read(Node);
                string? data = context.Settings.Read(Data);
                WalletCommands commands = Commands(context, context.Output);
                address = await OpenSettings.FindNodeAsync(address, data, context.Stopping);
                return await NodeAccess.UseAsync(address, node => run(context, commands, node));
            }).Writes();

    private static Command Checking(
        string name,
        string description,
        string examples,
        IReadOnlyList<Symbol> symbols,
        Func<VerbContext, WalletQueries, IReadOnlyList<Uri>, Task<int>> run) => Verb.Create(
            $"wallet {name}",
            $"{description} Verifies a Merkle proof for each transfer, and compares the nodes' responses.",
            examples,
            [.. symbols, Wallet.Option, Nodes, Data.Option, Json],
            async context =>
            {
                IReadOnlyList<Uri> nodes = OpenSettings.ReadNodes(context.Settings, Nodes);
                string wallet = context.Settings.Read(Wallet)!;
                bool asJson = context.Settings.Read(Json);
                KeyFolder keys = Folder(context);
                DataFolders folders = DataFolders.Find(context.Settings.Read(Data));
                WalletQueries queries = new(
                    new WalletCheck(folders.Headers, static node => NodeRest.Connect(node), TimeProvider.System), keys,
                    wallet, OutboxContext.OfConsole(context.Settings.Read(Data), context.Attempt), Console.Out, asJson);
                return await run(
                    context, queries, nodes.Count > 0 ? nodes : await FindNodesAsync(folders, context.Stopping));
            });

    private static async Task<IReadOnlyList<Uri>> FindNodesAsync(DataFolders folders, CancellationToken cancellation)
    {
        List<Uri> found = [];
        await foreach (Uri node in new RunningNodes(folders.Nodes).FindAllAsync(cancellation))
        {
            found.Add(node);
        }

        return found.Count > 0 ? found : [RunningNodes.Usual];
    }

    private static Command Send()
    {
        Argument<string> to = new("TO") { Description = "An address, or the name of a wallet on this machine." };
        Argument<string> amount = new("AMOUNT") { Description =
            "Amount the payee receives, such as 12 or 0.5, or 'all'." };
        Setting<Coins?> fee = OpenSettings.Fee();
        KeyOption key = new();
        AnswerOptions answers = new("Pay although this may repeat an earlier payment.");
        return Sending(
            "send", "Sends coins to an address or a local wallet.",
            "blockchain wallet send bob 12.5 --name alice --key rent-may --wait\n"
            + "blockchain wallet send 0x20265f3730fb458df663f8d37a9d3878a3c9833f7f5a9174 0.5",
            [
                to, amount, key.Option, Wait, fee.Option, .. answers.All, Confirmations.Option, Patience.Option,
                Passphrase.Option,
            ],
            (context, commands, node) =>
            {
                // A person reads "amount" and not the name of an option here.
                Coins? coins = null;
                string text = context.Parsed.GetRequiredValue(amount);
                try
                {
                    bool isAll = text.Equals("all", StringComparison.OrdinalIgnoreCase);
                    coins = isAll ? null : OpenSettings.ReadAmount(text);
                }
                catch (FormatException fault)
                {
                    context.Settings.Fault($"'{text}' cannot be sent: {fault.Message}.");
                }

                SendOrder order = new(
                    context.Parsed.GetRequiredValue(to),
                    coins,
                    context.Settings.Read(fee),
                    ReadDepth(context),
                    context.Settings.Read(Patience),
                    key.Read(context));
                PassphraseSource passphrases = PassphraseSource.Of(context.Settings.Read(Passphrase));
                Questions questions = answers.Read(context, context.Settings.Read(Json));
                context.Settings.ThrowIfFaulty();
                OutboxContext outbox = OutboxContext.OfConsole(context.Settings.Read(Data), context.Attempt, questions);
                return commands.SendAsync(node, order, passphrases, outbox, context.Stopping);
            });
    }

    private static Command Resend()
    {
        Argument<string> txid = new("TXID") { Description = "The ID of a transaction sent from this data folder." };
        return Sending(
            "resend", "Resubmits a stored transfer or record, whichever wallet signed it. It signs nothing new.",
            "blockchain wallet resend 0fe733c7045aa6544667588a4ed502c6643e00541570a27ea05fc18bc2ef320c",
            [txid, Wait, Confirmations.Option, Patience.Option],
            (context, commands, node) =>
            {
                if (!TransactionId.TryParse(context.Parsed.GetRequiredValue(txid).Trim(), out TransactionId id))
                {
                    context.Settings.Fault("a transaction ID has 64 hexadecimal digits");
                }

                (int depth, TimeSpan timeout) = (ReadDepth(context), context.Settings.Read(Patience));
                context.Settings.ThrowIfFaulty();
                OutboxContext outbox = OutboxContext.OfConsole(context.Settings.Read(Data), context.Attempt);
                return commands.ResendAsync(node, id, depth, timeout, outbox, context.Stopping);
            });
    }

    private static int ReadDepth(VerbContext context) =>
        context.Settings.Read(Wait) || context.Settings.IsGiven(Confirmations)
            ? context.Settings.Read(Confirmations)
            : 0;

    private static Command History()
    {
        Setting<int> last = new(
            "--last", $"Number of recent entries to show, 1 to {MostEntries}.", "N", "100",
            Texts.Number(1, MostEntries));
        return Checking(
            "history", "Lists the wallet's incoming and outgoing transfers.", "blockchain wallet history --last 20",
            [last.Option],
            (context, queries, nodes) =>
            {
                int count = context.Settings.Read(last);
                context.Settings.ThrowIfFaulty();
                return queries.HistoryAsync(nodes, count, context.Stopping);
            });
    }

    private static WalletCommands Commands(VerbContext context, TextWriter output)
    {
        string? name = context.Settings.Read(Wallet);
        bool asJson = context.Settings.Read(Json);
        KeyFolder folder = Folder(context);
        return new WalletCommands(folder, name!, output, asJson);
    }

    private static KeyFolder Folder(VerbContext context)
    {
        string? data = context.Settings.Read(Data);
        context.Settings.ThrowIfFaulty();
        return new KeyFolder(DataFolders.Find(data).Wallets, "wallet");
    }
}
