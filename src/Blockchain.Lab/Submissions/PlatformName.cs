using System.Text.RegularExpressions;

namespace Blockchain.Lab.Submissions;

/// <summary>What Canvas or Moodle encodes in the name of a file or folder.</summary>
/// <param name="Prefix">The part that identifies the student.</param>
/// <param name="File">The name that the student uploaded; empty for a folder that holds the uploads.</param>
/// <param name="IsUpload">False for a text answer or a link.</param>
/// <param name="Attachment">Canvas's number for the upload; otherwise empty.</param>
internal sealed partial record PlatformName(
    string Student, string Id, string Prefix, string File, bool IsUpload, string Attachment)
{
    /// <summary>Whether Canvas hides the student's name, so that only the ID tells students apart.</summary>
    public bool IsAnonymous => Student == "anon";

    /// <summary>Reads a name; null if it follows neither platform's pattern.</summary>
    public static PlatformName? Parse(string name)
    {
        Match match = Moodle().Match(name) is { Success: true } moodle ? moodle : Canvas().Match(name);
        return !match.Success ? null : new PlatformName(
            Part("name"), Part("id"), Part("prefix"), Part("file"), Part("attachment") != "" || Part("type") == "file",
            Part("attachment"));

        string Part(string group) => match.Groups[group].Value;
    }

    // NAME_ID_assignsubmission_TYPE, then "_" in older versions, or "_FILE" in a download without folders.
    [GeneratedRegex(
        @"^(?<prefix>(?<name>.+?)(?:_(?<id>[0-9]+))?)_assignsubmission_(?<type>[a-z]+)(?:_(?<file>.*))?\z",
        RegexOptions.Singleline)]
    private static partial Regex Moodle();

    // NAME[_LATE]_ID or, when anonymous, [LATE_]anon_ID. Then _ATTACHMENT_FILE, _text.html or _link.html.
    [GeneratedRegex(
        @"^(?<prefix>(?:LATE_)?(?<name>anon)_(?<id>[A-Za-z0-9]{5})"
            + @"|(?<name>.+?)(?:_LATE|_late)?_(?<id>[1-9][0-9]*))"
            + @"_(?:(?<attachment>[1-9][0-9]*)_(?<file>.+)|(?<file>(?:text|link)\.html))\z",
        RegexOptions.Singleline)]
    private static partial Regex Canvas();
}
