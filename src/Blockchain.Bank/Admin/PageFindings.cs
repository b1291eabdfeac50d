using Blockchain.Bank.Contracts;
using Blockchain.Bookkeeping.Lists;

namespace Blockchain.Bank.Admin;

/// <summary>Collects what is found in a list for the treasurer's page.</summary>
internal static class PageFindings
{
    public static ListFindings OfConflicts(UnusedColumns columns) =>
        new([.. columns.Conflicts.Select(conflict => conflict.Text)], [], [], []);

    public static ListFindings Of(
        IEnumerable<(int Line, string Text)> errors, IEnumerable<(int Line, string Text)> warnings,
        IEnumerable<string> notes, UnusedColumns columns)
    {
        IEnumerable<string> unused = columns.Remarks
            .Select(remark => $"{remark.Text}. Under Columns, choose \"Only\" or \"Does not matter\" for it.");
        IEnumerable<(int, string)> whole = unused.Concat(notes).Select(text => (0, text));
        return new ListFindings([], Sort(errors), Sort(warnings), Sort(whole));
    }

    private static LineText[] Sort(IEnumerable<(int Line, string Text)> messages) =>
        [.. messages.OrderBy(each => each.Line).Select(each => new LineText(each.Line, each.Text))];
}
