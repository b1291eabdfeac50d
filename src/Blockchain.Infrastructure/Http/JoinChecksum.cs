using System.Globalization;
using System.Text;
using Blockchain.Core.Bytes;

namespace Blockchain.Infrastructure.Http;

/// <summary>The checksums of a join and its answer (FORMAT.md, "Checksums"). Without them, a damaged join is refused
/// for good, and a damaged answer looks like a fork.</summary>
public static class JoinChecksum
{
    public static JoinBody AddTo(JoinBody join) => join with { Checksum = Of(join) };

    public static JoinAnswerDto AddTo(JoinAnswerDto answer) => answer with { Checksum = Of(answer) };

    /// <summary>Checks a well-formed join, if it has a checksum.</summary>
    /// <exception cref="FormatFaultException">It is damaged.</exception>
    public static void Verify(JoinBody join)
    {
        if (join.Checksum is not null && join.Checksum != Of(join))
        {
            throw new FormatFaultException("the join was damaged in transit: its checksum does not match");
        }
    }

    /// <summary>Checks a well-formed answer.</summary>
    /// <exception cref="FormatFaultException">It is damaged.</exception>
    public static void Verify(JoinAnswerDto answer)
    {
        if (answer.Checksum != Of(answer))
        {
            throw new FormatFaultException("the bank's answer was damaged in transit: its checksum does not match");
        }
    }

    private static string Of(JoinBody join) => Of(
    [
        join.Ledger, join.Name, join.PublicKey, join.Incarnation, join.Attempt, join.Endpoint, join.Signature,
        join.Checkpoint?.Index, join.Checkpoint?.Hash, join.Checkpoint?.Signature, join.Version, join.VersionSignature,
        join.UnixMs, join.Follows == true ? 1 : 0, join.Pipelines == true ? 1 : 0,
        .. (join.KeyHandovers ?? []).SelectMany(static handover =>
            new object[] { handover.From, handover.To.Account, handover.To.PublicKey, handover.To.Signature }),
    ]);

    private static string Of(JoinAnswerDto answer) => Of(
    [
        answer.Incarnation, answer.Id, answer.Ledger, answer.BankKey, answer.LeaseMs, answer.View.Epoch,
        answer.View.Index, answer.View.Hash, answer.View.Clock,
        .. answer.View.Members.SelectMany(static member => new object[] { member.Id, member.Endpoint }),
    ]);

    private static string Of(object?[] values)
    {
        string text = string.Join('\n', values.Select(value => Convert.ToString(value, CultureInfo.InvariantCulture)));
        return Crc32C.Of(Encoding.UTF8.GetBytes(text)).ToString("x8", CultureInfo.InvariantCulture);
    }
}
