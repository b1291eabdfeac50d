using System.CommandLine;
using Blockchain.Bookkeeping.Statements;
using Blockchain.Cli.Ledgers;
using Blockchain.Client.Application;
using Blockchain.Core.Ledger;
using Blockchain.Hosting.Commands;
using Blockchain.Infrastructure;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain statement NAME SOURCE</c>: an account's statement from a verified ledger.</summary>
internal sealed class StatementVerb
{
    private const string Examples = """
        blockchain statement alice alice --from 2026-05 --to 2026-05
        blockchain statement alice ledger.jsonl --format hledger --output alice.journal
        """;

    private readonly Argument<string> _name = new("NAME") { Description = "The account's name or number." };
    private readonly StatementSettings _settings = new();

    public static Command Create() => new StatementVerb().Build();

    private Command Build() => Verb.Create(
        "statement", "Verifies a ledger and prints an account's statement.", Examples, [_name, .. _settings.Symbols],
        RunAsync);

    private async Task<int> RunAsync(VerbContext context)
    {
        using StatementJob job = _settings.Read(context);
        string name = context.Parsed.GetRequiredValue(_name);
        VerifiedLedger ledger = await job.AuditAsync(context.Stopping);
        Account account = ledger.State.Find(TransferOrder.Resolve(name, ledger.State) ?? 0) ?? throw new CliException(
            ExitCode.Failed, $"{ledger.Source.Title} has no account {Rejection.Excerpt(name)}.");
        StatementBuilder statement = new(ledger.State, ledger.Count, account.Id, job.Period)
        {
            SourceCaveat = ledger.Caveat,
        };
        await job.ReadAsync(ledger, [statement], context.Stopping);
        await job.WriteAsync(job.Format.Render(statement.Build()));
        return job.Conclude();
    }
}
