using System.CommandLine;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Open.Applications.Verbs;

namespace Blockchain.Cli.Verbs;

/// <summary>The subcommands. A new one also needs an entry in the top-level help, in HelpPages.</summary>
public static class All
{
    /// <summary>Makes them.</summary>
    public static IEnumerable<Command> Verbs() =>
    [
        DemoVerb.Create(),
        UiVerb.Create(),
        BankVerb.Create(),
        AdminVerb.Create(),
        TreasurerVerb.Create(),
        InviteVerb.Create(),
        TokenVerb.Create(),
        ClientVerb.Create(),
        StatementVerb.Create(),
        ReportVerb.Create(),
        ReconcileVerb.Create(),
        ExportVerb.Create(),
        ReceiptVerb.Create(),
        VerifyVerb.Create(),
        DiffVerb.Create(),
        BackupVerbs.Backup(),
        BackupVerbs.Restore(),
        CopyVerb.Create(),
        ClosingListVerb.Create(),
        .. OpenVerbs.Create(),
        SoakVerb.Create(),
        LabVerb.Create(),
        FreshVerb.Create(),
        CompletionVerb.Create(),
    ];

    /// <summary>The subcommands needed to parse a command line that starts with this word. Creating all of them loads
    /// the simulator, the lab and the open network, which a bank or client never uses.</summary>
    internal static IEnumerable<Command> For(string? subcommand) => subcommand switch
    {
        // Settings are checked against the names of all subcommands.
        _ when Configuration.IsPresent => Verbs(),
        "bank" => [BankVerb.Create()],
        "client" => [ClientVerb.Create()],
        _ => Verbs(),
    };
}
