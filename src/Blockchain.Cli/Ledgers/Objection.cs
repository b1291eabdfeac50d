using Blockchain.Infrastructure;

namespace Blockchain.Cli.Ledgers;

/// <summary>Why a valid source is still no proof, and the exit code that says so.</summary>
internal sealed record Objection(int Code, string Reason)
{
    public static Objection Forked { get; } = new(
        ExitCode.Integrity,
        "the ledger has forked (ALARM), so other copies may have other balances. Resolve the fork first "
            + "(docs/restore.md)");

    public static Objection Restoring { get; } = new(
        ExitCode.Failed, "the bank is being restored, and may still lack blocks. Try again once it serves");

    public static Objection Unsigned { get; } = new(
        ExitCode.Failed,
        "it has no checkpoint of the bank, so anyone could have written it. Ask for a new export");

    public static Objection UnknownBank { get; } = new(
        ExitCode.Failed,
        "its bank is not known here, so anyone could have written it. Ask the bank's operator for its invitation or "
            + "the hash of its key, and give that with --bank-key");

    public static Objection Aborted { get; } = new(ExitCode.Failed, "this transfer was aborted, and moved no money");

    public static Objection NotInLedger { get; } = new(ExitCode.Failed, "the ledger does not confirm this transfer");

    public CliException About(LedgerSource source) => new(Code, $"{source.Title}: {Reason}.");
}
