using System.CommandLine;
using System.Text;
using Blockchain.Cli.Ledgers;
using Blockchain.Cli.Operations;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain closing-list SOURCE</c>: the member list for a successor ledger.</summary>
internal sealed class ClosingListVerb
{
    private const string NotCarriedOver = """
        These do not carry over to a successor ledger:
          idempotency keys   a payment, deposit or list that is repeated there is booked again
          pending transfers  they are never sent; members see their own when they claim
          unpaid dues        collect again only those that were neither paid by hand nor forgiven
          history            old payments cannot be refunded; keep this ledger for statements
          bank settings      repeat any --deposit, 'admin suspend' and 'admin admission closed'
        """;

    private readonly Argument<string> _source = new("SOURCE")
    {
        Description = "The stopped bank, or any other copy of its ledger that you trust.",
    };

    private readonly Setting<string> _bankKey = BankKeySetting.Create();
    private readonly Setting<string?> _output = OutputFile.Setting();
    private readonly Setting<string> _data = CommonSettings.Data();

    public static Command Create() => new ClosingListVerb().Build();

    private Command Build() => Verb.Create(
        "closing-list", "Verifies a ledger and lists its accounts for 'admin import' at a successor ledger.",
        "blockchain closing-list bank --output closing.csv",
        [_source, _bankKey.Option, _output.Option, _data.Option], RunAsync);

    private async Task<int> RunAsync(VerbContext context)
    {
        SettingsReader settings = context.Settings;
        (string? key, string? path) = (settings.Read(_bankKey), settings.Read(_output));
        string? data = settings.Read(_data);
        settings.ThrowIfFaulty();
        DataFolders folders = DataFolders.Find(data);
        using LedgerSource source = LedgerSources.FindOne(context.Parsed.GetRequiredValue(_source), folders);
        if (source is UrlSource or StoredLedgerSource { IsLocked: true })
        {
            throw new CliException(
                ExitCode.Usage,
                "stop the bank first, and name its folder or PostgreSQL store. A running bank still takes payments, "
                    + "and whoever has its key can impersonate it.");
        }

        (VerifiedLedger ledger, BankComparison comparison) =
            await BankComparison.AuditAsync(source, key, folders, context.Stopping);
        ClosingList list = new(ledger.State);
        if (list.Count == 0)
        {
            throw new CliException(ExitCode.Failed, $"{source.Title} has no open accounts.");
        }

        list.Warnings.AddRange(ClosingSource.Warnings(comparison.Bank ?? source));
        await (path is null
            ? Console.Out.WriteAsync(list.Csv)
            : OutputFile.WriteAsync(
                path, source.Title, file => file.WriteAsync(Encoding.UTF8.GetBytes(list.Csv)).AsTask()));
        string[] lines =
        [
            $"verified up to block {ledger.Count - 1}: {VerificationText.Plural(list.Count, "open account")} with "
                + $"{ledger.State.Total} in all",
            .. ledger.Notes, NotCarriedOver, .. list.Warnings.Select(warning => $"warning: {warning}"),
        ];
        await Console.Error.WriteLineAsync(string.Join(Environment.NewLine, lines));

        // The list is written all the same: after a theft of its key, a bank may be forked or gone for good.
        return comparison.Objection is { } objection ? throw objection.About(source) : ExitCode.Done;
    }
}
