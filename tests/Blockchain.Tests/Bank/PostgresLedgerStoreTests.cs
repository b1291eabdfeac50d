using System.Diagnostics;
using Blockchain.Bank.Postgres;
using Blockchain.Bank.Store;
using Blockchain.Infrastructure.Files;
using Xunit.Sdk;

namespace Blockchain.Tests.Bank;

[Slow]
[Collection(PostgresFixture.Name)]
public sealed class PostgresLedgerStoreTests(PostgresFixture server) : LedgerStoreContract
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);
    private readonly PostgresAddress _address =
        PostgresFixture.WhyNot is { } why
            ? throw SkipException.ForSkip(why)
            : PostgresAddress.Parse(server.NewLedger());

    public override ILedgerStore Open() => TakeAsync().GetAwaiter().GetResult();

    public override void Dispose() => GC.SuppressFinalize(this);

    [PostgresFact]
    public async Task A_loss_keeps_characters_that_the_encoding_of_the_database_lacks()
    {
        server.Query("CREATE DATABASE latin ENCODING 'LATIN1' LOCALE 'C' TEMPLATE template0");
        PostgresStandby standby = new(
            PostgresAddress.Parse($"{server.Server};Database=latin"), "test", _ => { }, _ => { });
        using PostgresLedgerStore store = await standby.TakeAsync(isBackup: false, default);
        LostEntry[] lost = [new("a", "memo \"rent in € 🏠\", key März"), new("b", @"memo \u0041")];

        store.Shared.Losses.Add(lost);

        store.Shared.Losses.ReadOpen().Should().Equal(lost);
    }

    [PostgresFact]
    public async Task A_ledger_outlives_its_bank_and_is_free_at_once_after_a_clean_end_and_else_after_a_lease()
    {
        using (ILedgerStore closed = Open())
        {
            Append(closed, 0, 5);
            closed.Close();
        }

        string beat = $"SELECT beat FROM {_address.Schema}.writer";
        server.Query(beat).Should().Be(DBNull.Value, "nobody has to wait for who is gone");
        using (ILedgerStore killed = await TakeAsync())
        {
            Append(killed, 5, Sample.Blocks.Count - 5, Sample.CheckpointAt(7));
        }

        server.Query(beat).Should().BeOfType<long>();
        Stopwatch waited = Stopwatch.StartNew();
        using ILedgerStore again = await TakeAsync();

        waited.Elapsed.Should().BeGreaterThan(PostgresLedgerStore.Lease);
        LedgerReplay.Run(again).Head.Should().Be(Sample.Hashes()[^1]);
        again.Checkpoint!.Index.Should().Be(7);
    }

    [PostgresFact]
    public void A_bank_that_lost_the_ledger_writes_nothing_and_says_so_though_it_writes_nothing()
    {
        using ILedgerStore deposed = Open();
        Append(deposed, 0, 8);
        deposed.IsHeld().Should().BeTrue();
        server.Query($"UPDATE {_address.Schema}.writer SET epoch = epoch + 1");

        // Its beat finds out by itself.
        ((Action)(() => SpinWait.SpinUntil(() => !deposed.IsHeld(), Patience)))
            .Should().Throw<StoreFaultException>().WithMessage("*another bank has taken the ledger over*");
        ((Action)(() => Append(deposed, 8, 3))).Should().Throw<StoreFaultException>();

        using PostgresLedger ledger = PostgresLedger.Open(_address);
        ledger.Read(0, 100).Should().HaveCount(8);
        ledger.FindFault(8).Should().BeNull();
    }

    [PostgresFact]
    public void A_late_commit_changes_neither_blocks_nor_balances()
    {
        using ILedgerStore deposed = Open();
        Append(deposed, 0, 8);
        string balances = $"SELECT string_agg(balance::text, ' ' ORDER BY id) FROM {_address.Schema}.accounts";
        object? before = server.Query(balances);

        // At the same moment as the takeover, so that no beat comes between.
        server.Query($"UPDATE {_address.Schema}.writer SET epoch = epoch + 1");
        Action late = () => Append(deposed, 8, 3);

        late.Should().Throw<StoreFaultException>();
        server.Query(balances).Should().Be(before);
        server.Query($"SELECT count(*) FROM {_address.Schema}.ledger").Should().Be(8L);
    }

    [PostgresFact]
    public async Task A_bank_that_stands_by_reads_along_says_who_is_active_and_never_takes_what_is_held()
    {
        using ILedgerStore active = Open();
        Append(active, 0, 5);
        List<string> told = [];
        LedgerReplay replay = new();
        using CancellationTokenSource enough = new();
        TaskCompletionSource known = new(TaskCreationOptions.RunContinuationsAsynchronously);
        PostgresStandby standby = new(_address, "second:8000", ledger => replay.Follow(ledger.Read), what =>
        {
            told.Add(what);
            known.TrySetResult();
        });
        Task<PostgresLedgerStore> waiting = Task.Run(() => standby.TakeAsync(isBackup: false, enough.Token));

        await known.Task.WaitAsync(Patience);
        SpinWait.SpinUntil(() => active.Standbys == 1, Patience).Should().BeTrue();
        Append(active, 5, Sample.Blocks.Count - 5);
        waiting.IsCompleted.Should().BeFalse();
        active.Close();
        using PostgresLedgerStore taken = await waiting.WaitAsync(Patience);

        told.Should().Equal("stands by: the bank at test:1 is active");
        replay.Ledger.Count.Should().BeGreaterThanOrEqualTo(5);
        replay.Fits(taken).Should().BeTrue();
        replay.Complete(taken).Count.Should().Be(Sample.Blocks.Count);
        SpinWait.SpinUntil(() => taken.Standbys == 0, Patience).Should().BeTrue("its connection is closing");
    }

    [PostgresFact]
    public async Task A_restored_ledger_may_be_a_backup_until_the_members_were_heard()
    {
        using (ILedgerStore made = Open())
        {
            Append(made, 0, 5);
            made.MayBeBackup.Should().BeFalse();
            made.Close();
        }

        using (ILedgerStore restored = await TakeAsync(isBackup: true))
        {
            restored.MayBeBackup.Should().BeTrue();
            restored.Close();
        }

        using (ILedgerStore heard = await TakeAsync())
        {
            heard.MayBeBackup.Should().BeTrue("however often it was started meanwhile");
            heard.Confirm();
            heard.Close();
        }

        using ILedgerStore again = await TakeAsync();
        again.MayBeBackup.Should().BeFalse();
    }

    [PostgresFact]
    public async Task What_stays_wrong_is_refused_at_once_and_named()
    {
        PostgresAddress absent = PostgresAddress.Parse($"{server.Server};Database=nowhere".Replace(
            "Database=postgres;", string.Empty, StringComparison.Ordinal));

        Func<Task> take = () => new PostgresStandby(absent, "x", static _ => { }, static _ => { })
            .TakeAsync(isBackup: false, default);

        await take.Should().ThrowAsync<StoreFaultException>().WithMessage("*nowhere*does not exist*");
        ((Action)(() => PostgresLedger.Open(_address)))
            .Should().Throw<StoreFaultException>().WithMessage("*there is no ledger*");
    }

    [Theory]
    [InlineData("Host=a;Password=secret", "*PGPASSWORD*")]
    [InlineData("Host=a;Search Path=x; DROP TABLE y", "*Host=db1*")]
    [InlineData("Host=a;Search Path=\"x y\"", "*lower-case letters*")]
    [InlineData("Host=a;Nonsense=1", "*Host=db1*")]
    [InlineData("Host=;Database=x", "*Host is missing*")]
    public void A_wrong_server_is_refused_without_repeating_it(string text, string message)
    {
        PostgresAddress.IsMeant(text).Should().BeTrue();
        Action read = () => PostgresAddress.Parse(text);

        read.Should().Throw<FormatException>().WithMessage(message).Which.Message.Should().NotContain("secret");
    }

    private Task<PostgresLedgerStore> TakeAsync(bool isBackup = false) => Task.Run(() => new PostgresStandby(
        _address, "test:1", static _ => { }, static _ => { }).TakeAsync(isBackup, default).WaitAsync(Patience));
}
