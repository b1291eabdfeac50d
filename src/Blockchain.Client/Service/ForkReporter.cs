using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.Service;

/// <summary>Sends the bank the part of a chain that contradicts its ledger. The bank needs it to tell a new fork from
/// one that the operator has resolved. The chain must not change meanwhile.</summary>
internal static class ForkReporter
{
    private const int AttemptsPerAddress = 3;
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(250);

    /// <summary>Reports the stored chain of a client that has stopped. It sends no blocks unless the checkpoint is
    /// on another history.</summary>
    /// <exception cref="HttpRequestException">The bank cannot be reached.</exception>
    /// <exception cref="ApiException">The bank did not take the report.</exception>
    /// <param name="lastAddress">Where the bank last answered; null if that is not known.</param>
    public static async Task SendAsync(
        ClientFolder folder, Checkpoint? checkpoint, Uri? lastAddress, CancellationToken cancel)
    {
        if (checkpoint is null || checkpoint.Index >= folder.Chain.Count)
        {
            return;
        }

        BankAddresses banks = new(new Uri(folder.Identity.Bank));
        banks.Find(lastAddress ?? banks.Current);
        for (int attempt = 1; ; attempt++)
        {
            try
            {
                using IForkApi bank =
                    Rest.Over<IForkApi>(Rest.ConnectToBank(banks.Current, folder.Keys), ForkJson.Default);
                await SendPagesAsync(bank, folder, checkpoint, cancel);
                return;
            }
            catch (ApiException refused) when (refused.Status is 403 or 404)
            {
                // This address takes no report from this client.
                return;
            }
            catch (Exception fault) when (fault is HttpRequestException or IOException or ApiException
                && attempt < AttemptsPerAddress * banks.All.Count)
            {
                banks.Leave(banks.Current);
                await Task.Delay(RetryDelay, cancel);
            }
        }
    }

    private static async Task SendPagesAsync(
        IForkApi bank, ClientFolder folder, Checkpoint checkpoint, CancellationToken cancel)
    {
        long from = checkpoint.Index + 1;
        Block[] uncovered = [.. TakePage(folder.Chain.Read(from, Limits.FetchBlocks))];
        ForkPageAnswer answer = await PostAsync(bank, Page(from, []), cancel);
        if (answer is { Next: not null, Length: > 0 and long length } && length < from)
        {
            answer = await PostAsync(bank, Page(length, []), cancel);
        }

        while (answer.Next is { } last)
        {
            if (last < 1 || last >= from)
            {
                // The bank may have restarted, and forgotten the earlier pages.
                throw new HttpRequestException("the bank asked for the blocks of a fork report out of order");
            }

            int count = (int)Math.Min(last, Limits.FetchBlocks);
            Block[] blocks = [.. TakePage(folder.Chain.Read(last + 1 - count, count).Reverse()).Reverse()];
            from = last + 1 - blocks.Length;
            answer = await PostAsync(bank, Page(from, blocks), cancel);
        }

        ForkPage Page(long first, Block[] blocks) => new(
            folder.Identity.Name, WireConvert.ToDto(checkpoint)!, first, folder.Ledger.HashAt(first - 1).ToString(),
            BlockStream.Write(blocks), blocks is [] ? [] : BlockStream.Write(uncovered));
    }

    // The bank limits the request rate of a client whose key it has lost.
    private static async Task<ForkPageAnswer> PostAsync(IForkApi bank, ForkPage page, CancellationToken cancel)
    {
        try
        {
            return await bank.ReportAsync(page, cancel);
        }
        catch (ApiException refused) when (refused.Status == 429)
        {
            await Task.Delay(RetryDelay, cancel);
            return await bank.ReportAsync(page, cancel);
        }
    }

    private static IEnumerable<Block> TakePage(IEnumerable<Block> blocks)
    {
        int bytes = 0;
        return blocks.TakeWhile(block => (bytes += sizeof(int) + block.Canonical.Length) <= ForkPage.MaxBytes);
    }
}
