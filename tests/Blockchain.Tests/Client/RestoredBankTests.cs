using Blockchain.Client.Hosting;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Tests.Client;

/// <summary>A bank on a copy of its folder that is older than the account of a client that runs.</summary>
public sealed class RestoredBankTests
{
    [Slow]
    [Fact]
    public async Task A_client_that_the_copy_does_not_know_joins_again_and_brings_back_what_is_missing()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        string folder = Path.Combine(network.DataDirectory, "bank");
        string copy = Path.Combine(network.DataDirectory, "copy");
        ClientHost alice = await network.MemberAsync("alice");
        await alice.DisposeAsync();
        await network.StopBankAsync();
        Copy(folder, copy);
        await network.StartBankAsync();
        ClientHost bob = await network.MemberAsync("bob");
        await SmallNetwork.PayAsync(bob, 1, 3_00);

        // The bank believes one whom it does not know as far as it has signed itself what is shown to it.
        await SmallNetwork.UntilAsync(bob, client => client.Checkpoint?.Index == client.Ledger.Count - 1);
        (int before, long blocks) = await bob.Service.ReadAsync(client => (client.View!.Epoch, client.Ledger.Count));
        await network.StopBankAsync();

        Directory.Delete(folder, recursive: true);
        Copy(copy, folder);
        Bank.HeldClock clock = new();
        await network.StartBankAsync(clock);
        await clock.RunOnceHeardAsync(network.Bank, 2, blocks);

        await SmallNetwork.UntilAsync(bob, client => client.View?.Epoch > before && client.Phase == ClientPhase.Member);
        (await SmallNetwork.PayAsync(bob, 1, 2_00)).Block.Outcome.Should().Be(Outcome.Success);
        (await bob.Service.ReadAsync(client => client.Ledger.Find(1)!.Balance)).Should().Be(new Money(15_00));
    }

    [Fact]
    public async Task A_client_hears_from_a_bank_in_alarm_why_it_takes_no_payments()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        ClientHost alice = await network.MemberAsync("alice");
        (await alice.Service.AskRefusalAsync(default)).Should().BeNull();

        // What a client shows when the bank has written again on an older copy.
        using KeyPair bank = KeyPair.Load(File.ReadAllText(Path.Combine(network.DataDirectory, "bank", "bank.key")));
        Hash ledger = await alice.Service.ReadAsync(client => client.Ledger.LedgerId);
        Checkpoint other = new(0, default, bank.Sign(Checkpoint.Digest(ledger, 0, default)));
        network.Bank.Service.TryReceive(new BankInput.Received(1, new ToBank.Hello(0, string.Empty, 0, other)));

        (await alice.Service.AskRefusalAsync(default)).Should()
            .Be("a client holds a checkpoint that contradicts the ledger; writes have stopped");
    }

    // Like a disk snapshot, it is not recognized as a copy.
    private static void Copy(string from, string to)
    {
        Directory.CreateDirectory(to);
        foreach (string file in Directory.GetFiles(from).Except([Path.Combine(from, "origin")]))
        {
            File.Copy(file, Path.Combine(to, Path.GetFileName(file)));
        }
    }
}
