using System.Text.Json.Serialization;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.WebUi.Feed;
using Blockchain.WebUi.Processes;
using Microsoft.Extensions.Hosting;

namespace Blockchain.WebUi.Lectures;

/// <summary>Keeps the bank and the built-in clients in step with the <see cref="Lecture"/>. The whole plan is posted
/// again and again, so a restarted bank needs nothing else.</summary>
internal sealed class LectureService(LectureOptions options, StepCollector steps, StepLog log, TimeProvider time)
    : BackgroundService
{
    private const int BlocksPerSync = 256;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(5);

    private readonly SemaphoreSlim _syncing = new(1);
    private volatile Lecture _lecture = new(options.Size, log.Add, time);

    public Lecture Lecture => _lecture;

    /// <summary>Whether the bank has accepted a plan.</summary>
    public bool IsSupported { get; private set; }

    public LectureDto Describe() => _lecture.Describe(canRestart: options.Own is not null);

    /// <summary>Posts the first plan before the link and the code are shown.</summary>
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        steps.BankStep += line => _lecture.Record(line);
        await SyncAsync(cancellationToken);
        await base.StartAsync(cancellationToken);
    }

    public async Task RemoveAsync(int id, CancellationToken cancel)
    {
        if (!Array.Exists(Describe().Students, each => each.Id == id))
        {
            throw new FormatException($"no student has account {id}");
        }

        using IClassAdmin bank = Connect<IClassAdmin>(ClassJson.Default);
        await bank.SetSuspendedAsync(id, suspended: true, cancel);
    }

    public async Task SetOpenAsync(bool isOpen, CancellationToken cancel)
    {
        using IClassAdmin bank = Connect<IClassAdmin>(ClassJson.Default);
        await bank.SetAdmissionAsync(isOpen, cancel);
    }

    /// <returns>Where the old ledger is.</returns>
    public async Task<string> StartOverAsync(CancellationToken cancel)
    {
        ILectureProcesses own = options.Own ?? throw new FormatException("this web UI did not start the bank");
        await _syncing.WaitAsync(cancel);
        try
        {
            return await own.StartOverAsync(Forget, cancel);
        }
        finally
        {
            _syncing.Release();
        }

        void Forget()
        {
            _lecture = new Lecture(options.Size, log.Add, time);
            log.Restart();
        }
    }

    /// <summary>Posts the plan, and reads what the phones have sent and who has finished the race.</summary>
    public async Task SyncAsync(CancellationToken cancel)
    {
        await _syncing.WaitAsync(cancel);
        try
        {
            using IClassAdmin bank = Connect<IClassAdmin>(ClassJson.Default);
            ClassRoster roster = await bank.RenewAsync(_lecture.Plan(), cancel);
            Student[] students = [.. roster.Students.ExceptBy(options.Own?.Names ?? [], student => student.Name)];
            IsSupported = true;
            if (_lecture.Update(roster with { Students = students }) is var (race, from))
            {
                using IBankApi ledger = Connect<IBankApi>(WireJson.Default);
                _lecture.Read(race, (await ledger.GetLedgerAsync(from, BlocksPerSync, cancel)).Blocks);
            }
        }
        catch (Exception fault) when (fault is HttpRequestException or ApiException or StoreFaultException
            or IOException || (fault is OperationCanceledException && !cancel.IsCancellationRequested))
        {
            _lecture.OnBankUnreachable();
        }
        finally
        {
            _syncing.Release();
        }
    }

    public override void Dispose()
    {
        base.Dispose();
        _syncing.Dispose();
    }

    // Starting a client takes seconds, during which the plan must still be renewed.
    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(RepeatAsync(SyncAsync, stoppingToken), RepeatAsync(SwitchClientsAsync, stoppingToken));

    private async Task RepeatAsync(Func<CancellationToken, Task> step, CancellationToken stop)
    {
        while (true)
        {
            await Task.Delay(Interval, time, stop);
            await step(stop);
        }
    }

    private async Task SwitchClientsAsync(CancellationToken cancel)
    {
        try
        {
            await (options.Own?.SwitchClientsAsync(() => _lecture.NeedsBuiltInClients, cancel) ?? Task.CompletedTask);
        }
        catch (OwnProcessException)
        {
            // The diagram shows that the client is not running, with a button to start it.
        }
    }

    private T Connect<T>(JsonSerializerContext types) => Rest.ConnectWithTimeout<T>(
        options.FindAdmin() ?? throw new HttpRequestException("the bank has not started"), types, CallTimeout);
}
