using Blockchain.Core.Ledger;

namespace Blockchain.Tests.Scenarios.Input;

/// <summary>Sheets without keys, with display names, and with rows that ask for nothing.</summary>
public sealed class OrdinarySheetTests : IDisposable
{
    private readonly InMemoryPayer _alice = new();

    public void Dispose() => _alice.Dispose();

    [Fact]
    public async Task A_sheet_with_its_own_headings_is_paid_under_keys_of_a_fixed_form()
    {
        const string Sheet = "Mai\nWer;Betrag;Text\nBOB;2,00;b\ncarol;0,00;\n2;1,00;a\nSumme;3,00;\n";

        (await _alice.PayAsync(Sheet)).Output.Should().Match("*'Wer', 'Betrag', 'Text'*--column to=*--key PREFIX*");
        await _alice.PayAsync(Sheet, "--column to=wer --column amount=Betrag --column memo=Text --key may --strict");

        _alice.Recorded.Should().Equal("2|2.00|may:bob:2|b", "2|1.00|may:bob:1|a");
    }

    [Theory]
    [InlineData("carol,0.00,b,", "--strict", 1, "*amount is zero: 3*")]
    [InlineData("carol,-,,", "--strict", 1, "*amount is zero: 3*")]
    [InlineData("carol,,b,", "--yes", 1, "warning: line 3: *no amount*")]
    [InlineData("carol,,b,", "", 0, "*line 3: *no amount*nothing was paid*")]
    [InlineData("carol,\"-3,20\",b,", "", 0, "line 3: -3,20 *negative*")]
    [InlineData("carol,0,50,b", "", 0, "line 3: *single amount 0,50*")]
    [InlineData("carol,2,b,x.", "--where memo=x", 1, "*left out 1 of 2 rows. By 'memo':  x.  1 row  2.00*")]
    [InlineData("carol;5;b", "", 0, "line 3: *")]
    [InlineData("carol,1,200.00,b,x", "--where memo=x", 0, "line 3: *more cells*")]
    public async Task Only_an_intact_row_is_skipped(string row, string options, int paid, string message)
    {
        (await _alice.PayAsync($"to,amount,key,memo\nbob,1,a,x\n{row}\n", options)).Output.Should().Match(message);
        _alice.Recorded.Should().HaveCount(paid);
    }

    [Theory]
    [InlineData("Cy", "bob  stone,1", "", "", "*bob*READY*display name of bob*add --yes*")]
    [InlineData("Cy", "bob  stone,1", "--yes", "2|1.00|k:bob:1|", "*")]
    [InlineData("Bob St\u043ene", "Bob Stone,1", "--yes", "", "*both bob and carol*")]
    [InlineData("Bob", "Bob,1", "", "2|1.00|k:bob:1|", "*")]
    [InlineData("7", "7,1", "--yes", "", "*no account has*")]
    [InlineData("Total", "bob,1\nTotal,1", "--yes", "", "*a total or the account carol*")]
    public async Task A_display_name_needs_consent_and_cannot_divert_a_row(
        string carol, string rows, string options, string paid, string message)
    {
        _alice.SetDisplayName(2, "Bob Stone");
        _alice.SetDisplayName(3, carol);

        (await _alice.PayAsync($"to,amount\n{rows}\n", $"--key k {options}")).Output.Should().Match(message);
        string.Concat(_alice.Recorded).Should().Be(paid);
    }

    [Theory]
    [InlineData("bob,2,y", "may", "*already as 'may:bob:2'*")]
    [InlineData("bob,1,n\nbob,1,n\nbob,2,y", "may", "*already as 'may:bob:2'*")]
    [InlineData("bob,1,n\nbob,2,y", "May", "*already as 'may:bob:2'*")]
    [InlineData("bob,1,n\nbob,3,y", "may", "*was used for 2.00*")]
    [InlineData("bob,1,n\nbob,0.50,y", "may", "*already as 'may:bob:2'*")]
    public async Task An_edit_that_shifts_derived_keys_pays_nothing_twice(string rows, string prefix, string message)
    {
        await _alice.PayAsync("to,amount,ok\nbob,1,n\nbob,2,y\n", "--key may --where ok=y");

        (await _alice.PayAsync($"to,amount,ok\n{rows}\n", $"--key {prefix} --where ok=y")).Output
            .Should().Match(message);
        _alice.Recorded.Should().Equal("2|2.00|may:bob:2|");
    }

    [Theory]
    [InlineData("--where week=10", 1, "*booking of 1970-01-01 (veg:bob:1) may be this row or line 2*", 1)]
    [InlineData("--where week=10 --allow-similar", 1, "*HELD*held: line 3: the booking of*", 1)]
    [InlineData("--yes", 0, "*each other's status*2, 3*SUCCESS*PAID_BEFORE (1970-01-01)*", 2)]
    public async Task A_row_that_may_have_taken_the_key_of_an_equal_one_is_not_simply_called_paid(
        string options, int exit, string message, int paid)
    {
        await _alice.PayAsync("to,amount,week\nbob,1,9\n", "--key veg --where week=9");

        (int Exit, string Output) run =
            await _alice.PayAsync("to,amount,week\nbob,1,9\nbob,1,10\n", $"--key veg {options}");

        run.Output.Should().Match(message);
        (run.Exit, _alice.Recorded.Length).Should().Be((exit, paid));
    }

    [Theory]
    [InlineData("Household,Member", "2,carol", "account 2 is bob, but the row names carol. If the numbers*")]
    [InlineData("Household,Member", "2,Lee", "account 2 is bob. If the numbers under 'Household'*")]
    [InlineData("Household,Member", "2,BOB", null)]
    [InlineData("Household,Member", "bob,carol", null)]
    public async Task A_chosen_column_of_numbers_shows_whose_accounts_they_are(string head, string row, string? warning)
    {
        (int exit, string output) =
            await _alice.PayAsync($"{head},amount\n{row},1\n", "--column to=Household --key k --strict");

        (exit, _alice.Recorded.Length).Should().Be(warning is null ? (0, 1) : (1, 0), output);
        output.Should().Match($"*{warning}*");
    }

    [Fact]
    public async Task A_row_is_not_paid_again_when_its_display_name_moves_to_another_account()
    {
        const string Sheet = "to,amount\nBob Stone,1\n";
        _alice.SetDisplayName(2, "Bob Stone");
        await _alice.PayAsync(Sheet, "--key k --yes");
        _alice.SetDisplayName(2, "Robert Stone");
        _alice.SetDisplayName(3, "Bob Stone");

        (await _alice.PayAsync(Sheet, "--key k --yes")).Output.Should().Contain("already as 'k:bob:1'");
        _alice.Recorded.Should().Equal("2|1.00|k:bob:1|");
        await _alice.PayAsync($"{Sheet}bob,1\n", "--key k --yes");
        _alice.Recorded.Should().Equal("2|1.00|k:bob:1|", "3|1.00|k:carol:1|");
    }

    [Slow]
    [Fact]
    public async Task A_row_is_not_paid_again_when_a_new_account_takes_its_display_name()
    {
        await using Mandates.Club club = await Mandates.Club.StartAsync("club", "ann");
        string sheet = club.Site.PathOf("sheet.csv");
        await File.WriteAllTextAsync(sheet, "to,amount\nSam,1\n");
        await club.RunAsync("ann", "display-name Sam");
        await club.RunAsync("club", $"pay '{sheet}' --key k --yes");
        await club.JoinAsync("sam");

        (await club.RunAsync("club", $"pay '{sheet}' --key k", exit: 1)).Should().Contain("already as 'k:ann:1'");
    }

    [Fact]
    public async Task Each_row_is_paid_once_however_the_list_is_ordered_spelled_and_filtered()
    {
        string[][] spellings = [["bob", "BOB", "2", "002", "Bob Stone"], ["carol", "3"]];
        _alice.SetDisplayName(2, "Bob Stone");
        for (int seed = 0; seed < 40; seed++)
        {
            Random random = new(seed);
            (bool hasKeys, int before) = (seed % 4 == 0, _alice.Recorded.Length);
            Row[] rows =
            [
                .. Enumerable.Range(0, random.Next(1, 9)).Select(i => new Row(
                    $"k{seed}-{i}", random.Next(2, 4), new(random.Next(1, 3)), Pick(["", "", "m"]), Pick(["p", "q"]))),
            ];
            HashSet<Row> asked = [];
            for (int run = 0; run < 4; run++)
            {
                random.Shuffle(rows);
                string? group = random.Next(3) == 0 ? null : rows[0].Group;
                string csv = $"to;amount;memo;group;{(hasKeys ? "key" : "")}\n" + string.Concat(rows.Select(row =>
                    $"{Pick(spellings[row.To - 2])};{row.Amount};{row.Memo};{row.Group};{(hasKeys ? row.Key : "")}\n"));
                string options = (hasKeys ? "" : $"--key s{seed} ") + (group is null ? "" : $"--where group={group}");

                // With --allow-similar, only the keys themselves prevent a second payment.
                (int exit, string output) = await _alice.PayAsync(csv, $"{options} --yes --allow-similar");

                asked.UnionWith(rows.Where(row => group is null || row.Group == group));
                exit.Should().Be(output.Contains("HELD") ? 1 : 0, "seed {0}: {1}", seed, output);
                _alice.Recorded[before..].Select(each => each.Split('|')).Select(f => $"{f[0]} {f[1]} {f[3]}").Order()
                    .Should().Equal(asked.Select(row => $"{row.To} {row.Amount} {row.Memo}").Order(), $"seed {seed}");
            }

            string Pick(string[] choices) => choices[random.Next(choices.Length)];
        }
    }

    private sealed record Row(string Key, int To, Money Amount, string Memo, string Group);
}
