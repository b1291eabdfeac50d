using System.Globalization;
using Blockchain.Client.Application;
using Blockchain.Client.Service;

namespace Blockchain.Client.Prompt;

/// <summary>Says whether other members have the same chain.</summary>
public static class CopyText
{
    public static IEnumerable<string> Lines(CopyStatus copy)
    {
        yield return Confirmed(copy.Confirmed);
        yield return $"ledger code {copy.Code}";
        if (copy.Disputed is { } dispute)
        {
            yield return Disputed(dispute);
        }
    }

    public static string Confirmed(Witnessed? last)
    {
        if (last is null)
        {
            return "no other member has confirmed this chain yet";
        }

        string time = last.At.ToLocalTime().ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);
        return $"{last.By} last confirmed this chain on {time}, up to block {last.Block}";
    }

    public static string Disputed(Witnessed dispute) =>
        $"warning: {dispute.By} reports another block {dispute.Block}, so that client or the bank is faulty. Compare "
            + "the code that 'verify' prints with another member's.";
}
