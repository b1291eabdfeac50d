using System.CommandLine;
using System.Globalization;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Hosting.Terminal;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;
using Blockchain.Open.Applications.Nodes;
using Blockchain.Open.Applications.Voting;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Verbs;

/// <summary><c>blockchain vote</c>: the voting machine on an open network.</summary>
internal static class VoteVerb
{
    private static readonly Setting<Uri?> Node = OpenSettings.Node();

    private static readonly Setting<string?> Election = new(
        "--election", "Name of the election.", "NAME", null,
        text => text is "." or ".."
            ? throw new FormatException("a URL cannot hold this name. Choose another")
            : Texts.Text(text));

    private static readonly Setting<string?> ElectionId = new(
        "--election-id",
        "The ID that 'vote open' printed. Any other election of this name is refused. Defaults to the first opening "
            + "that this machine saw.", "ID", null,
        text => TransactionId.TryParse(text, out TransactionId id)
            ? id.ToString()
            : throw new FormatException("an election's ID has 64 hexadecimal digits"));

    private static readonly Setting<int> Confirmations = OpenSettings.Confirmations();
    private static readonly Setting<TimeSpan> Patience = OpenSettings.Patience();
    private static readonly Setting<string?> Passphrase = PassphraseSource.Option(
        $"File whose first line is the passphrase for voter keys. Defaults to {PassphraseSource.Variable}. Without "
            + "either, new keys are unencrypted.");
    private static readonly Setting<string> Data = CommonSettings.Data();
    private static readonly Option<bool> Json = CommonSettings.Json();

    /// <summary>Makes the verb and those below it.</summary>
    public static Command Create()
    {
        Option<string?> commands = new("-c")
        {
            Description = "Commands to run instead of prompting, separated by ';': \"a VOTER CHOICE; d\".",
            HelpName = "COMMANDS",
        };
        AnswerOptions answers = new(
            "Cast ballots whose voter or choice looks like an earlier one.",
            "Cast ballots although the election's name seems mistyped, or the node is cut off from the others.");
        Command vote = Verb.Create(
            "vote",
            "Casts and tallies ballots, interactively, from a pipe or with -c. Each voter's first ballot on the best "
                + "chain counts.",
            "blockchain vote --election board\nblockchain vote --election board -c \"a 17 red; d\"",
            [
                Election.Option, ElectionId.Option, commands, .. answers.All, Node.Option, Confirmations.Option,
                Patience.Option, Passphrase.Option, Data.Option, Json,
            ],
            context => RunAsync(context, context.Parsed.GetValue(commands), answers.ReadGiven(context)));
        vote.Writes(parsed =>
            parsed.GetResult(commands)?.Tokens is not [var line] || !VoteDialogue.OnlyReads(line.Value));
        vote.Subcommands.Add(Open().Writes());
        vote.Subcommands.Add(Key());
        return vote;
    }

    private static Command Open()
    {
        Setting<string[]> choices = new(
            "--choices",
            "Allowed choices, separated by commas. By default, any choice is allowed.", "LIST", string.Empty,
            text => text.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries));
        Setting<string?> roll = new(
            "--roll",
            "Voter roll: a file with one voter id and key per line. By default, anyone may vote.", "FILE", null,
            text => Texts.Path(text));
        return Verb.Create(
            "vote open",
            "Opens an election and sets its choices and voter roll.",
            "blockchain vote open --election board --choices red,blue\n"
                + "blockchain vote key 17 >> roll.txt\nblockchain vote open --election board --roll roll.txt",
            [
                Election.Option, choices.Option, roll.Option, Node.Option, Confirmations.Option, Patience.Option,
                Passphrase.Option, Data.Option, Json,
            ],
            context =>
            {
                string[] list = [.. (context.Settings.Read(choices) ?? []).Select(VotingNames.Of)];
                if (list.Length == 0 && context.Settings.IsGiven(choices))
                {
                    context.Settings.Fault("--choices is empty: give at least one choice, or omit it");
                }

                IReadOnlyList<RollEntry> voters =
                    context.Settings.Read(roll) is { } file ? RollFile.Read(file, Warn) : [];
                return UseAsync(
                    context, null, Console.Error.WriteLine, session => OpenAsync(context, session, list, voters));
            });
    }

    private static async Task<int> OpenAsync(
        VerbContext context, VoteSession session, string[] choices, IReadOnlyList<RollEntry> voters)
    {
        string preview = ElectionPreview.Of(session.Election, choices, voters);
        if (!context.Settings.Read(Json))
        {
            Console.Error.WriteLine(preview);
        }

        (string id, int height) = await session.OpenAsync(choices, voters, context.Stopping);
        context.Output.WriteLine(context.Settings.Read(Json)
            ? JsonLine.Of(writer =>
            {
                writer.WriteString("command", "open");
                writer.WriteString("election", session.Election);
                writer.WriteNumber("height", height);
                writer.WriteString("id", id);
            })
            : string.Create(
                CultureInfo.InvariantCulture,
                $"election {PlainText.Line(session.Election)} is open: block {height}"));
        if (!context.Settings.Read(Json))
        {
            Console.Error.WriteLine($"Voters can require this election with --election-id {id}");
        }

        return ExitCode.Done;
    }

    private static void Warn(string text) => Console.Error.WriteLine(PlainText.Line($"Warning: {text}"));

    private static Command Key()
    {
        Argument<string> voter = new("VOTER") { Description = "The voter's id." };
        return Verb.Create(
            "vote key",
            "Prints a voter's line for the roll, creating the key if needed.",
            "blockchain vote key 17 >> roll.txt",
            [voter, Passphrase.Option, Data.Option, Json],
            context =>
            {
                VoterKeys keys = Keys(context, Passphrases(context));
                context.Settings.ThrowIfFaulty();
                string id = VotingNames.Of(context.Parsed.GetRequiredValue(voter).Trim());
                if (id.Length == 0)
                {
                    throw new CliException(ExitCode.Usage, "the voter id is empty. Specify one, for example 17.");
                }

                if (RollFile.FaultOf(id) is { } fault)
                {
                    Warn($"this id cannot be on a roll: {fault}. Choose another.");
                }

                string key = keys.Of(id).PublicKey.ToString();
                Console.Out.WriteLine(context.Settings.Read(Json)
                    ? JsonLine.Of(writer =>
                    {
                        writer.WriteString("voter", id);
                        writer.WriteString("key", key);
                    })
                    : RollFile.LineOf(PlainText.Line(id), key));
                return Task.FromResult(ExitCode.Done);
            });
    }

    private static Task<int> RunAsync(VerbContext context, string? commands, string[] answers)
    {
        bool asJson = context.Settings.Read(Json);
        IVoteConsole? console = null;
        return UseAsync(context, context.Settings.Read(ElectionId), Tell, async session =>
        {
            if (commands is null && Prompting.IsTerminal)
            {
                using ConsoleTerminal terminal = new();
                console = new TerminalConsole(terminal, historyPath: null);
                return await TalkAsync(session, console);
            }

            using TextReader input = commands is null ? LineInput.OfConsole() : new StringReader(commands);
            bool showsPrompts = commands is null && !asJson;
            console = new LineConsole(input, context.Output, Console.Error, showsPrompts);
            return await TalkAsync(session, console);
        });

        Task<int> TalkAsync(VoteSession session, IVoteConsole with) => new VoteDialogue(session, with, asJson)
        {
            Answers = answers,
            IsAttended = commands is null && AnswerOptions.IsAttended(asJson),
        }.RunAsync(context.Stopping);

        // A node can be started in the middle of the dialogue, and the news must not stand in the question.
        void Tell(string line) => (console is null ? Console.Error.WriteLine : (Action<string>)console.Complain)(line);
    }

    private static async Task<int> UseAsync(
        VerbContext context, string? id, Action<string> tell, Func<VoteSession, Task<int>> run)
    {
        Uri? named = context.Settings.Read(Node);
        DataFolders folders = DataFolders.Find(context.Settings.Read(Data));
        NetworkPin network = new();
        OutboxContext outbox = new(folders.Root, tell) { Attempt = context.Attempt };
        PassphraseSource passphrases = Passphrases(context);
        Func<INodeApi, VoteSession> make = Session(context, id, network, outbox, passphrases);
        if (named is not null)
        {
            return await NodeAccess.UseAsync(named, node => run(make(node)));
        }

        using Logs logs = new(context.LogLevel, interactive: true);
        NodeChoice choice = new(folders.Nodes, network);
        await using NodeAtHand node = new(choice.FindAsync, cancellation =>
        {
            choice.EnsureDefaultNetwork();
            return StartNodeAsync(folders, passphrases, logs, tell, cancellation);
        });
        Uri address = await node.FindAsync(context.Stopping);
        return await NodeAccess.UseAsync(address, api => run(make(api)), node.FindAsync);
    }

    /// <summary>Whoever wants to vote need not know what a node is: without one there is no vote.</summary>
    private static async Task<LocalNode> StartNodeAsync(
        DataFolders folders, PassphraseSource passphrases, Logs logs, Action<string> tell,
        CancellationToken cancellation)
    {
        RewardWallet reward = RewardWallet.Find(new KeyFolder(folders.Wallets, "wallet"), passphrases);
        NodeOptions options = new()
        {
            Parameters = NetworkParameters.Open(NetworkParameters.Local),
            Folder = NetworkNumbers.FolderFor(folders.Nodes, NetworkParameters.Local),
            Listen = RunningNodes.Usual.Authority,
            Mines = true,
            Reward = reward.Address,
        };
        LocalNode node = await LocalNode.StartAsync(
            options,
            new NodeChoices(Port: true, Tracker: true, Numbers: true),
            logging => logs.Configure(logging, Path.Combine(options.Folder, NodeVerb.LogName)),
            tell,
            cancellation);
        tell(
            $"No node is running on this machine, so this command starts one at {node.Host.Address.Authority}. It "
                + "mines votes into blocks until you quit.");
        return node;
    }

    private static Func<INodeApi, VoteSession> Session(
        VerbContext context, string? id, NetworkPin network, OutboxContext outbox, PassphraseSource passphrases)
    {
        string? election = context.Settings.Read(Election);
        if (election is null && !context.Settings.IsGiven(Election))
        {
            context.Settings.Fault("--election is missing: it names the election, for example --election board");
        }

        VoterKeys keys = Keys(context, passphrases);
        int depth = context.Settings.Read(Confirmations);
        TimeSpan patience = context.Settings.Read(Patience);
        context.Settings.ThrowIfFaulty();
        string data = DataFolders.Find(context.Settings.Read(Data)).Root;
        VoteOptions options = new(VotingNames.Of(election!), depth, patience, data, id);
        return node => new VoteSession(node, network, keys, options, outbox);
    }

    /// <summary>A dialogue has no place for a passphrase, so that one counts only when a file or the environment
    /// has it.</summary>
    private static PassphraseSource Passphrases(VerbContext context) => new(context.Settings.Read(Passphrase), null);

    private static VoterKeys Keys(VerbContext context, PassphraseSource passphrases)
    {
        string? data = context.Settings.Read(Data);
        context.Settings.ThrowIfFaulty();
        return new VoterKeys(new KeyFolder(DataFolders.Find(data).Voters, "voter's key"), passphrases.Given());
    }
}
