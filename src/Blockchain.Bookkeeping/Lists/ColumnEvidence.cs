using Blockchain.Infrastructure.Text;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>Looks for evidence that an unused column changes what the rows mean.</summary>
internal sealed class ColumnEvidence
{
    private const Sense Sides = Sense.Outgoing | Sense.Incoming;
    private const Sense Debit = Sense.Outgoing | Sense.Unmistakable;
    private readonly ListColumn _column;
    private readonly ListHeader _header;
    private readonly Topic _topic;
    private readonly string[] _values;
    private readonly Sense[] _senses;

    public ColumnEvidence(ListColumn column)
    {
        (_column, _header, _topic) = (column, column.Header, ColumnWords.TopicOf(column.Heading));
        _values = Filled([.. column.Values]);
        _senses = [.. _values.Select(ColumnWords.Of).Distinct()];
    }

    /// <summary>Whether it has the word for a debit, which may only be a kind of card.</summary>
    public bool MentionsDebit => (IsDeposit || IsImport) && Any(Debit);

    /// <summary>Whether it has the dates of deposits, which are then not compared with earlier ones.</summary>
    public bool HasUnreadDates => IsDeposit && _header.Date < 0 && AreMost(CellDate.IsDate);

    /// <summary>Whether it sorts deposits into a few kinds, by words or one-character codes. Where no amount has a
    /// sign, those may be the directions, in any language.</summary>
    public bool MayBeDirections => IsDeposit
        && _column.Values.Take(UnusedColumns.MaxChoices + 1).Count() is var kinds and > 1
        && kinds <= UnusedColumns.MaxChoices
        && (kinds <= UnusedColumns.MaxGroups || 2 * kinds <= _column.Records.Count)
        && _values.Any(value => value.Length == 1 || !value.Any(char.IsAsciiDigit));

    private bool IsDeposit => _header.Layout == ListLayout.Deposits;

    private bool IsImport => _header.Layout == ListLayout.Members;

    /// <summary>What the column says, as a clause; null if there is no evidence.</summary>
    public string? Find()
    {
        if (_header.Amount < 0 || _values.Length == 0)
        {
            return null;
        }

        if (HasBothSides() || HasKnownPair() || RepeatsAmountWithSigns() || AlternatesWithCredits())
        {
            return "shows rows that go in opposite directions";
        }

        if (HasDebitsToCredit())
        {
            return IsImport ? "shows balances that are owed" : "shows money that went out";
        }

        if (HasFailures())
        {
            return "shows rows that were not completed";
        }

        if (HasUnit())
        {
            return "names a unit that would change the amounts";
        }

        return MixesCurrencies() ? "shows that the list has more than one currency" : null;
    }

    /// <summary>The role for which this column is as likely as the one that has it; null for none.</summary>
    public string? FindRivalRole()
    {
        if (IsImport && _header.Amount >= 0 && IsOtherBalance())
        {
            return "balance";
        }

        // 'name' stands in for 'to' only where there is no such column.
        string role = _header.Layout.Canonical([ListHeader.Fold(_column.Heading), _header.Layout.Required[0]])[0];
        int holder = _header.At(role);
        return holder >= 0 && (!_header.IsChosen(holder) || (_header.IsDebt && holder == _header.Amount)) ? role : null;
    }

    // A lone dash stands for an empty cell, unless other rows have a plus sign.
    private static string[] Filled(string[] values) =>
        Array.FindAll(values, value => value.Length > 0 && (value != "-" || values.Contains("+")));

    private static bool Disagree(string[] currencies) =>
        currencies.Any(one => currencies.Any(other => !Currencies.Agree(one, other)));

    private bool Any(Sense sense) => Array.Exists(_senses, each => each.HasFlag(sense));

    private bool All(Sense senses) => Array.TrueForAll(_senses, each => (each & senses) != 0);

    private bool IsOtherBalance() => !_header.IsChosen(_header.Amount)
        && (_topic == Topic.ClosingBalance
            || (_topic == Topic.LaterBalance && ListHeader.Fold(_header.HeadingOf(_header.Amount)) != "balance"))
        && _column.Records.Any(row => _column.CellOf(row) is [_, ..] cell && MemberCells.ValueOf(cell) is { } other
            && other != MemberCells.ValueOf(row[_header.Amount]));

    private bool HasBothSides() => Any(Sense.Outgoing) && Any(Sense.Incoming)
        && (_topic == Topic.Side
            || (_topic is Topic.Direction or Topic.Kind && (All(Sides) || _values.All(value => value.Length > 1)))
            || (Any(Debit) && Any(Sense.Incoming | Sense.Unmistakable))
            || HoldsOnlyDirections());

    private bool HasKnownPair() => _values.Length == 2 && ColumnWords.HasPair(_values)
        && (!_header.IsInFile || _column.Heading.Length == 0 || _topic == Topic.Side);

    // Single letters could be grades. In a list of payments, DR and CR could be initials, and in and out attendance.
    private bool HoldsOnlyDirections() => All(Sides) && (IsDeposit || IsImport
        ? Any(Sense.Unmistakable) || !_values.Any(value => value is [var only] && char.IsLetter(only))
        : Any(Debit));

    // Among other kinds of payment, "debit" may be a card.
    private bool HoldsDirections() => _topic switch
    {
        Topic.Side => true,
        Topic.Direction => All(Sides) || Any(Debit),
        Topic.BalanceKind => All(Sides) && Any(Debit),
        Topic.Kind => _values.Any(value => ColumnWords.Of(value).HasFlag(Debit)
            && (All(Sides) || !value.Equals("debit", StringComparison.OrdinalIgnoreCase))),
        _ => false,
    };

    // Whoever pays a list may call all of it debits or credits, but the bank only credits.
    private bool HasDebitsToCredit() => (IsDeposit || IsImport) && !_header.IsDebt && HoldsDirections()
        && _column.Records.Any(row => ColumnWords.Of(_column.CellOf(row)).HasFlag(Sense.Outgoing)
            && _column.CellOf(row) != "-" && MemberCells.ValueOf(row[_header.Amount]) > 0);

    private bool RepeatsAmountWithSigns()
    {
        HashSet<bool> agreements = [];
        foreach (CsvRecord row in _column.Records.Where(row => _column.CellOf(row) is not ("" or "-")))
        {
            decimal? amount = MemberCells.ValueOf(row[_header.Amount]);
            if (MemberCells.ValueOf(_column.CellOf(row)) is not { } copy || (copy != amount && -copy != amount))
            {
                return false;
            }

            if (copy != 0)
            {
                agreements.Add(copy == amount);
            }
        }

        return agreements.Count == 2;
    }

    // Bank exports often have a debit and a credit column, and fill one of them in each row.
    private bool AlternatesWithCredits()
    {
        return Is(_column.Index, Sense.Outgoing) && _header.Unused.Any(other =>
            Is(other, Sense.Incoming) && IsEverAlone(_column.Index, other) && IsEverAlone(other, _column.Index));

        bool Is(int at, Sense side) => _header.HeadingOf(at) is [_, _, ..] word && ColumnWords.Of(word).HasFlag(side);

        bool IsEverAlone(int one, int other) => _column.Records.Any(row => IsSet(row[one]) && !IsSet(row[other]));

        static bool IsSet(string cell) => cell.Any(c => c is (>= '1' and <= '9') or 'x' or 'X');
    }

    // A member's status says nothing about the balance, and payments that are pending or all failed are yet to be paid.
    private bool HasFailures() => !IsImport && (Any(Sense.Failed | Sense.Unmistakable) || (IsDeposit
        ? Any(Sense.Failed) || (Any(Sense.Unsettled) && _values.Length > 1)
        : _topic == Topic.Status && Any(Sense.Failed) && !All(Sense.Unsettled)));

    private bool HasUnit()
    {
        if (_topic is Topic.Unit or Topic.Currency)
        {
            return _values.Any(ScaleWords.IsUnit);
        }

        return _values.Any(IsUnit) && AreMost(cell => IsUnit(cell) || Currencies.Of(cell) is not null);

        // A capitalized word may be a surname.
        static bool IsUnit(string cell) =>
            ScaleWords.IsUnit(cell) && (char.IsLower(cell[0]) || ColumnWords.Of(cell).HasFlag(Sense.Unmistakable));
    }

    private bool AreMost(Func<string, bool> matches) =>
        2 * _column.Cells.Count(matches) > _column.Cells.Count(cell => cell is not ("" or "-"));

    private bool MixesCurrencies()
    {
        string[] known = [.. _values.Select(Currencies.Of).OfType<string>().Distinct()];
        IEnumerable<string> signs =
            _column.Records.Select(row => Currencies.Of(CellAmount.Of(row[_header.Amount]).Currency)).OfType<string>();
        if (_topic != Topic.Currency)
        {
            bool isOnlyCurrencies = _values.All(value => Currencies.Of(value) is not null);
            return Array.FindAll(known, currency => !Currencies.IsWordlike(currency)) is [_, ..] codes
                && AreMost(cell => Currencies.Of(cell) is not null)
                && Disagree(isOnlyCurrencies ? [.. codes.Union(signs)] : codes);
        }

        bool hasOthers = ListHeader.Fold(_column.Heading) == "currency" && _values.Length > 1
            && _values.Any(value => Currencies.Of(value) is null);
        return hasOthers || (known.Length > 0 && Disagree([.. known.Union(signs)]));
    }
}
