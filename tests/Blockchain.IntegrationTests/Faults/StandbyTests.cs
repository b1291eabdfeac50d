using System.Net;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Faults;

/// <summary>
/// Two banks on one ledger, in PostgreSQL with a synchronous copy: the machine of the active bank, that of the server,
/// or one after the other fails under load. BLOCKCHAIN_STANDBY_ROUNDS asks for more rounds.
/// </summary>
[Collection(ProcessFaults.Name)]
public sealed class StandbyTests
{
    private const int Clients = 3;
    private const int Ahead = 2;
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(2);

    // The usual run has the first two, which need no other start of a process.
    private static readonly (MachineFault Fault, bool OfBank, bool OfServer)[] Plan =
    [
        (MachineFault.Stop, true, false), (MachineFault.Kill, false, true), (MachineFault.Cut, true, true),
        (MachineFault.Kill, true, false), (MachineFault.Stop, false, true), (MachineFault.Cut, true, false),
        (MachineFault.Kill, true, true), (MachineFault.Cut, false, true), (MachineFault.Stop, true, true),
    ];

    [SigstopFact(typeof(PostgresFactAttribute))]
    public async Task The_ledger_outlives_bank_and_database_and_a_deposed_bank_changes_nothing_and_answers_nobody()
    {
        int rounds = LongRun.Amount(2, 60, "BLOCKCHAIN_STANDBY_ROUNDS");
        using TempFolder folder = new();
        await using SharedLedger shared = new(folder);
        await shared.StartAsync();
        await using FaultNetwork network = new(ProcessFaults.Seed + 9, Lease, shared: shared);
        await network.StartAsync(
            Clients, meanwhile: () => Task.WhenAll(shared.CopyAsync(), network.StandByAsync()));
        using Load load = new(network, Ahead);
        for (int round = 0; round < rounds; round++)
        {
            await RunAsync(network, shared, Plan[round % Plan.Length]);
        }

        await load.StopAsync();
        ExportedLedger ledger = await network.CheckAsync();
        network.Members.Should().OnlyContain(member => member.Problems.Count == 0, network.Because);
        await network.LeaveAndCheckAsync(ledger);
    }

    private static async Task RunAsync(
        FaultNetwork network, SharedLedger shared, (MachineFault Fault, bool OfBank, bool OfServer) what)
    {
        await network.StandByAsync();
        await (what.OfServer ? shared.CopyAsync() : Task.CompletedTask);
        await SettleMoreAsync(network);
        (int struck, ProcessRunner bank, Uri address) = (network.Active, network.BankProcess, network.BankAddress);
        if (what.OfBank)
        {
            Strike(isOver: false);
        }

        await (what.OfServer ? shared.FailOverAsync(what.Fault) : Task.CompletedTask);
        await SettleMoreAsync(network);
        await network.FindBankAsync();
        await (what.OfServer ? shared.FenceAsync() : Task.CompletedTask);
        await (what.OfBank ? AskWakingAsync(address, () => Strike(isOver: true)) : Task.CompletedTask);

        void Strike(bool isOver)
        {
            switch (what.Fault)
            {
                case MachineFault.Stop:
                    bank.Signal(isOver ? UnixSignal.Continue : UnixSignal.Stop);
                    break;
                case MachineFault.Cut:
                    shared.CutBank(struck, !isOver);
                    break;
                case MachineFault.Kill when !isOver:
                    bank.Kill();
                    break;
            }
        }
    }

    /// <summary>Asks a bank that was replaced: it reads this when it wakes up, and knows old balances.</summary>
    private static async Task AskWakingAsync(Uri bank, Action wake)
    {
        using HttpClient http = new() { Timeout = FaultNetwork.Patience };
        Task<HttpResponseMessage> asking = http.GetAsync(new Uri(bank, "accounts"));
        await Conditions.BreatheAsync();
        wake();
        try
        {
            using HttpResponseMessage answer = await asking;
            answer.StatusCode.Should().Be(HttpStatusCode.ServiceUnavailable);
        }
        catch (HttpRequestException)
        {
            // Nobody listens, or it has closed the connection: no answer is a good one, too.
        }
    }

    private static async Task SettleMoreAsync(FaultNetwork network)
    {
        int[] told = [.. network.Members.Select(member => member.AcknowledgedCount)];
        for (int i = 0; i < told.Length; i++)
        {
            await network.Members[i].WaitForAcknowledgedAsync(told[i] + Ahead + 1);
        }
    }
}
