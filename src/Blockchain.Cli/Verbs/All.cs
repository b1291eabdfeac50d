using System.CommandLine;
using Blockchain.Open.Applications.Verbs;

namespace Blockchain.Cli.Verbs;

/// <summary>The verbs, in the order in which --help lists them.</summary>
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
