using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Blockchain.Client.Hosting;
using Blockchain.Core.Bytes;
using Blockchain.Core.Messages;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Tests.Client;

/// <summary>One stranger with thousands of connections and requests, and members who pay meanwhile.</summary>
public sealed class CrowdedBankTests
{
    private const double MostTimesUsual = 1.5;
    private static readonly int Rounds = LongRun.Amount(1, 5);
    private static readonly int Connections = LongRun.Amount(200, 2_000);
    private static readonly int RequestsPerSecond = LongRun.Amount(100, 1_000);
    private static readonly int Payments = LongRun.Amount(4, 100);
    private static readonly TimeSpan Beat = TimeSpan.FromMilliseconds(10);

    /// <remarks>The usual run proves that everybody is served; how fast is measured in the long one alone.</remarks>
    [Fact]
    public async Task Members_pay_as_usual_while_a_stranger_keeps_the_bank_busy()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync(tls: true);
        ClientHost alice = await network.MemberAsync("alice");
        await network.MemberAsync("bob");
        await SmallNetwork.UntilAsync(alice, process => process.View?.Members.Count == 2);
        await PayAsync(alice);

        List<double> usual = [];
        List<double> busy = [];
        long refused = 0;
        for (int round = 0; round < Rounds; round++)
        {
            usual.Add(await PayAsync(alice));
            using CancellationTokenSource stop = new();
            Task<long> stranger = AnnoyAsync(network.Bank, stop.Token);
            busy.Add(await PayAsync(alice));
            await stop.CancelAsync();
            refused += await stranger;
        }

        refused.Should().BePositive("the stranger was there");
        if (LongRun.IsWanted)
        {
            Median(busy).Should().BeLessThan(MostTimesUsual * Median(usual));
        }
    }

    private static double Median(List<double> times) => times.Order().ElementAt(Rounds / 2);

    private static async Task<double> PayAsync(ClientHost from)
    {
        long start = Stopwatch.GetTimestamp();
        for (int i = 0; i < Payments; i++)
        {
            await SmallNetwork.PayAsync(from, 2, 1);
        }

        return Stopwatch.GetElapsedTime(start).TotalMilliseconds;
    }

    /// <summary>Opens connections and says nothing on them, and joins again and again without an invitation.</summary>
    /// <returns>How many joins were refused.</returns>
    private static async Task<long> AnnoyAsync(Blockchain.Bank.BankHost bank, CancellationToken stop)
    {
        List<TcpClient> idle = [];
        List<Task<bool>> joins = [];
        using KeyPair keys = KeyPair.Create();
        using IBankApi api = Rest.Bank(bank.Address.To(bank.Service.BankKey));
        Hash ledger = bank.Service.LedgerId;
        JoinRequest request = new("eve", keys.PublicKey, 1, 1, "https://127.0.0.1:1", null);
        JoinBody body = JoinBody.Signed(ledger, request, keys.Sign);
        using PeriodicTimer timer = new(Beat);
        while (!stop.IsCancellationRequested || joins.Count == 0)
        {
            for (int i = 0; i < RequestsPerSecond * Beat.TotalSeconds; i++)
            {
                joins.Add(IsRefusedAsync(api, body));
            }

            for (int i = 0; i < Connections / 20 && idle.Count < Connections; i++)
            {
                TcpClient one = new();
                idle.Add(one);
                await one.ConnectAsync(IPAddress.Loopback, bank.Address.Port);
            }

            await timer.WaitForNextTickAsync(CancellationToken.None);
        }

        bool[] refusals = await Task.WhenAll(joins);
        idle.ForEach(static one => one.Dispose());
        return refusals.LongCount(static refusal => refusal);
    }

    private static async Task<bool> IsRefusedAsync(IBankApi api, JoinBody body)
    {
        try
        {
            await api.JoinAsync(body, default);
            return false;
        }
        catch (ApiException refused)
        {
            return refused.Type == ProblemTypes.Of(JoinRefusal.Uninvited);
        }
        catch (HttpRequestException)
        {
            // Its connection made room for a newer one.
            return false;
        }
    }
}
