using System.CommandLine;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Open.Applications.Records;
using Blockchain.Open.Applications.Wallet;

namespace Blockchain.Open.Applications.Verbs;

/// <summary><c>blockchain record</c>: what applications keep on the chain of an open network.</summary>
internal static class RecordVerb
{
    private static readonly Setting<Uri?> Node = OpenSettings.Node();
    private static readonly Setting<int> Confirmations = OpenSettings.Confirmations();
    private static readonly Setting<TimeSpan> Patience = OpenSettings.Patience();
    private static readonly Setting<string> Data = CommonSettings.Data();
    private static readonly Option<bool> Json = CommonSettings.Json();

    /// <summary>Makes the verb and those below it.</summary>
    public static Command Create()
    {
        Command record = new("record", "Stores text and JSON records on the chain.");
        record.Subcommands.Add(Add());
        record.Subcommands.Add(Verb.Create(
            "record list",
            "Lists the records in chain order.",
            "blockchain record list",
            [Node.Option, Data.Option, Json],
            context => UseAsync(
                context, context.Settings.Read(Data), null, Console.Out,
                commands => commands.ListAsync(context.Stopping))));
        return record;
    }

    private static Command Add()
    {
        Signer signer = new();
        KeyOption key = new();
        AnswerOptions answers = new("Add it although it may repeat an earlier record.");
        Argument<string> text = new("TEXT")
        {
            Description = "Text or JSON of at most 10,000 characters, or @FILE to read it from a file.",
        };
        return Verb.Create(
            "record add",
            "Signs a record, and waits until it is in a block.",
            "blockchain record add \"the lamp is on\"\nblockchain record add @lamp.json --name alice",
            [
                text, key.Option, .. answers.All, .. signer.Symbols, Node.Option, Confirmations.Option, Patience.Option,
                Json,
            ],
            context =>
            {
                int depth = context.Settings.Read(Confirmations);
                TimeSpan patience = context.Settings.Read(Patience);
                string? given = key.Read(context);
                Questions questions = answers.Read(context, context.Settings.Read(Json));
                context.Settings.ThrowIfFaulty();
                string said = RecordCommands.TextOf(context.Parsed.GetRequiredValue(text));
                return UseAsync(context, signer.Data(context), questions, context.Output, commands =>
                    commands.AddAsync(said, signer.Open(context), given, depth, patience, context.Stopping));
            }).Writes();
    }

    private static async Task<int> UseAsync(
        VerbContext context, string? data, Questions? questions, TextWriter output, Func<RecordCommands, Task<int>> run)
    {
        Uri? named = context.Settings.Read(Node);
        bool asJson = context.Settings.Read(Json);
        context.Settings.ThrowIfFaulty();
        Uri address = await OpenSettings.FindNodeAsync(named, data, context.Stopping);
        OutboxContext outbox = OutboxContext.OfConsole(data, context.Attempt, questions);
        return await NodeAccess.UseAsync(address, node => run(new RecordCommands(node, outbox, output, asJson)));
    }
}
