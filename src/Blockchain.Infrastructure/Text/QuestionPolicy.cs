namespace Blockchain.Infrastructure.Text;

/// <summary>Decides what becomes of a question: valid input about which the answer changes who has what. Of the other
/// two kinds of finding, an error always refuses the input and a note never does.</summary>
/// <param name="IsStrict">Whether the command has <c>--strict</c>, which never asks.</param>
public readonly record struct QuestionPolicy(bool IsStrict, Attendance Attendance)
{
    public const string StrictOption = "--strict";

    /// <summary>Answers the questions about a whole list or order. It never books a held row.</summary>
    public const string YesOption = "--yes";

    /// <summary>Books a row or order that was held because it resembles an earlier one.</summary>
    public const string SimilarOption = "--allow-similar";

    public QuestionAction Action => (Attendance, IsStrict) switch
    {
        (Attendance.Confirmed, _) => QuestionAction.Proceed,
        (Attendance.Attended, false) => QuestionAction.Ask,
        _ => QuestionAction.Stop,
    };
}

/// <summary>Whether a person can answer a question. A script sends the number to its running client.</summary>
public enum Attendance
{
    /// <summary>A script or an HTTP request.</summary>
    Unattended = 0,

    /// <summary>A terminal or a page.</summary>
    Attended = 1,

    /// <summary>The question is answered with yes, by a person or by the option for it.</summary>
    Confirmed = 2,
}

/// <summary>What a command does about a question.</summary>
public enum QuestionAction
{
    /// <summary>Books the input as it was read.</summary>
    Proceed,

    /// <summary>Shows what will be booked, and asks.</summary>
    Ask,

    /// <summary>Holds the row, or refuses the list or order.</summary>
    Stop,
}
