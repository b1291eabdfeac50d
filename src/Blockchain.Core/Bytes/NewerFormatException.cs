namespace Blockchain.Core.Bytes;

/// <summary>The data states a format that this release does not know. It is not known to be damaged.</summary>
/// <param name="subject">What has the format, such as a path.</param>
public sealed class NewerFormatException(string subject, long format)
    : FormatFaultException(Describe(subject, $"format {format}"))
{
    /// <summary>The message for any data of a later release.</summary>
    /// <param name="evidence">What shows it, such as "format 3".</param>
    public static string Describe(string subject, string evidence) =>
        $"{subject} was written by a newer version ({evidence}) and was left unchanged. Upgrade this program.";
}
