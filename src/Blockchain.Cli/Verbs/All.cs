using System.CommandLine;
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
        InviteVerb.Create(),
        TokenVerb.Create(),
        ClientVerb.Create(),
        StatementVerb.Create(),
        ExportVerb.Create(),
        ReceiptVerb.Create(),
        VerifyVerb.Create(),
        DiffVerb.Create(),
        BackupVerbs.Backup(),
        BackupVerbs.Restore(),
        CopyVerb.Create(),
        .. OpenVerbs.Create(),
        SoakVerb.Create(),
        LabVerb.Create(),
        FreshVerb.Create(),
        CompletionVerb.Create(),
    ];
}
