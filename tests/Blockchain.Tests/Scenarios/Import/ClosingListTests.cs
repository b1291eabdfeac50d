using System.Text;
using Blockchain.Bank.Admin;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Cli;
using Blockchain.Cli.Ledgers;
using Blockchain.Cli.Operations;
using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Tests.Releases;
using Blockchain.Tests.Scenarios.Bookkeeping;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Import;

[Slow]
public sealed class ClosingListTests
{
    private static readonly string[] Names =
        ["total", "Subtotal", "sum", "of", "none", "USD", "name", "1e5", "12.50", "1.200", "2-3", "balance"];

    private static readonly string[] Fragments =
        ["=", "+1", "-", "@", "'", "\"", ",", ";", "|", " ", "\u00a0", "\u200b", "\ufeff", "李", "🌱", "Total", "name"];

    private static readonly long[] Amounts = [0, 0, 1, 100, 20_000, 120_000, Limits.AmountMinor];

    [Fact]
    public void Any_accounts_come_back_with_the_same_terms_and_no_warning()
    {
        for (int seed = 0; seed < 60; seed++)
        {
            Random random = new(seed);
            SampleBooks books = SampleBooks.InFormat4();
            string[] names = [.. Names.OrderBy(_ => random.Next())];
            ImportedAccount[] accounts = [.. names.Select((name, at) => Generate(books, random, at + 4, name))];
            books.ChangeView([], accounts);

            string csv = new ClosingList(books.State).Csv;

            Plan(csv).Skip(3).Select(each => (each.Row.Name, each.Deposit, each.Terms))
                .Should().Equal(accounts.Select(each => (each.Account.Name, each.Account.Deposit, each.Terms)), csv);
            CsvRecords.Read(csv, ',').Should().AllSatisfy(row => row[1].Should().NotMatchRegex("(^|;) *[-+=@]"));
        }
    }

    [Fact]
    public void Whatever_cannot_carry_over_is_named()
    {
        SampleBooks books = SampleBooks.InFormat4();
        books.ChangeView(
            [],
            Import(books, "gone", Terms(4)),
            Import(books, "007", Terms(5) with { DisplayName = "a\nb", Guardians = new(2, [4, 6]) }),
            Import(books, "ann", Terms(6) with { Guardians = new(1, [4, 5]) }, 1_000),
            Import(books, "rich", Terms(7), Limits.AmountMinor));
        books.Pay(Allow(4, 9_000), Allow(5, 500), Allow(7, 600));
        books.Pay(books.Collection(6, 7, 200, "may"), books.Collection(6, 7, 5_000, "june"));
        books.Pay(books.Set(5, new Setting.ApproveKey(6, books.NewKey())));
        books.Order(new OperatorOrder.Close(4));

        ClosingList list = new(books.State);

        Plan(list.Csv).Should().HaveCount(6);
        list.Csv.Should().Contain("\naccount-5-1,a?b,0.00,0.00,,\nann,,8.00,0.00,1 of account-5-1,account-5-1: 5.00\n");
        string.Join('\n', list.Warnings).Should().ContainAll(
            "becomes account-5-1", "007: unprintable", "007: closed guardians are left out (gone). Too few",
            "ann: closed guardians", "open approvals", "90.00 for gone", "allow rich 4.00", "remaining 2.00",
            "closed accounts are left out: gone.", "statements: 007, ann, rich.", "'june' of 50.00 by rich from ann");

        Transfer Allow(int collector, long minor) => books.Set(6, new Setting.Allow(collector, new Money(minor)));
    }

    [Theory]
    [InlineData("clean.tar.gz", "bank", "*paid by hand*account numbers change*admission was closed*erin*")]
    [InlineData("clean.tar.gz", "clients/alice", "*this is a copy*")]
    public async Task What_could_move_wrong_money_at_the_successor_is_named(string archive, string path, string warning)
    {
        using TemporaryFolder data = new();
        new Release("0.6.0").Unpack(archive, data.Path);
        using LedgerSource source = LedgerSources.FindOne(data.File(path), new DataFolders(data.Path));

        ClosingList list = new((await VerifiedLedger.AuditAsync(source, null, default)).State);

        string.Concat(list.Warnings.Concat(ClosingSource.Warnings(source))).Should().Match(warning);
    }

    [Fact]
    public async Task A_running_bank_is_refused_and_a_restored_folder_fails_and_warns_of_its_deposit()
    {
        await using Site site = await Site.StartAsync(options => options.Deposit = new Money(2_00));
        await site.ImportAsync();
        (await CommandLine.RunAsync(["closing-list", $"{site.Invitation}", "--data", site.Data])).Should().Be(2);
        (await CommandLine.RunAsync(["closing-list", "bank", "--data", site.Data])).Should().Be(2);
        await site.BackupAsync();
        await site.LoseBankAsync();
        await site.RestoreAsync();

        (await CommandLine.RunAsync(["closing-list", "bank", "--data", site.Data])).Should().Be(1);
        string.Concat(ClosingSource.Warnings(StoredLedgerSource.Of("bank", site.Folder))).Should()
            .Contain("--deposit 2.00");
    }

    [Fact]
    public void A_list_that_is_cut_off_anywhere_is_not_imported_in_silence()
    {
        byte[] csv = Encoding.UTF8.GetBytes(new ClosingList(SampleBooks.InFormat4().State).Csv);
        for (int length = csv.AsSpan().IndexOf("allowance\n"u8) + 11; length < csv.Length; length++)
        {
            MemberList.Parse(csv[..length]).Questions.Should().NotBeEmpty($"of length {length}");
        }
    }

    [Theory]
    [MemberData(nameof(Release.Versions), MemberType = typeof(Release))]
    public async Task The_ledger_of_every_release_has_a_successor(string version)
    {
        await using Site site = await Site.StartAsync();
        new Release(version).Unpack("killed.tar.gz", site.PathOf("old"));
        (string bank, string file) = (site.PathOf("old/bank"), site.PathOf("closing.csv"));

        (await CommandLine.RunAsync(["closing-list", bank, "--output", file])).Should().Be(0);
        await site.AdminAsync("import", file);

        using LedgerSource source = LedgerSources.FindOne(bank, new DataFolders(site.Data));
        LedgerState old = (await VerifiedLedger.AuditAsync(source, null, default)).State;
        (await site.Bank.Service.ReadAsync(next => Describe(next.Ledger), default)).Should().Equal(Describe(old));

        static string[] Describe(LedgerState ledger) =>
        [
            .. ledger.Accounts.Where(each => !each.IsClosed)
                .Select(each => $"{each.Name} {each.Balance} {each.CreditLimit} {each.Mandate.DisplayName}"),
        ];
    }

    [Fact]
    public async Task A_bank_with_the_old_key_refuses_the_list()
    {
        await using Site site = await Site.StartAsync();
        await site.ImportAsync();
        string csv = await site.Bank.Service.ReadAsync(process => new ClosingList(process.Ledger).Csv, default);

        await site.Awaiting(each => each.ImportAsync(csv, "--yes"))
            .Should().ThrowAsync<Exception>().WithMessage("*still has the key*");
    }

    private static IReadOnlyList<PlannedMember> Plan(string csv)
    {
        MemberList list = MemberList.Parse(Encoding.UTF8.GetBytes(csv));
        ImportPlan plan = new(list, []);
        plan.Errors.Concat(list.Questions).Select(each => each.Text).Concat(list.Notes).Should().BeEmpty(csv);
        return plan.Members;
    }

    internal static OpeningTerms Terms(int id) => new(id, default, default, "", Setting.Guardians.None, null);

    internal static ImportedAccount Import(SampleBooks books, string name, OpeningTerms terms, long deposit = 0)
    {
        ImportedAccount imported = books.Imported(terms, deposit);
        return imported with { Account = imported.Account with { Name = name } };
    }

    private static ImportedAccount Generate(SampleBooks books, Random random, int id, string name)
    {
        int[] others = [.. Enumerable.Range(1, Names.Length + 3).Where(other => other != id)];
        int[] guardians = [.. others.Where(_ => random.Next(6) == 0)];
        long[] amounts = random.GetItems(Amounts, 3);
        bool owes = random.Next(2) == 0;
        OpeningTerms terms = new(
            id, new Money(owes ? amounts[0] : 0), new Money(amounts[1]),
            string.Concat(random.GetItems(Fragments, random.Next(5))),
            new(guardians.Length == 0 ? 0 : random.Next(guardians.Length) + 1, [.. guardians]),
            amounts[2] == 0 ? null : new(others[random.Next(others.Length)], new Money(amounts[2])));
        return Import(books, name, terms, owes ? 0 : amounts[0]);
    }
}
