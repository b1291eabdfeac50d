using Blockchain.Client.Backup;
using Blockchain.Infrastructure.Invitations;

namespace Blockchain.Client.AccountPage;

/// <summary>Finds the invitation in what a member has copied from a message.</summary>
internal static class PastedInvitation
{
    /// <exception cref="FormatException">The text has none, or several. A device link is none: its fragment must not
    /// reach the bank.</exception>
    public static string Extract(string? pasted) => InvitationFile.FindAll(pasted ?? string.Empty) is [var only]
        && !only.Split('#').Skip(1).Any(RecoveryText.IsIn)
        ? only
        : throw new FormatException(RecoveryText.IsIn(pasted)
            ? "this is a recovery text, not an invitation. Paste it under \"Recovery text\"."
            : "paste one invitation, and no other link. It is a long line with :// in it.");
}
