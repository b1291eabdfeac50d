using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Client;

/// <summary>Moves a stopped client from a fork to the bank's history, in two steps with its user's consent between
/// them. The folder is locked meanwhile.</summary>
public sealed class Rejoin : IDisposable
{
    private readonly ClientFolder _folder;
    private readonly List<Block> _branch = [];
    private Uri _bank = null!;
    private VerifiedLedger _ledger = null!;

    private Rejoin(ClientFolder folder) => _folder = folder;

    public RejoinPlan Plan { get; private set; } = null!;

    private string Name => _folder.Identity.Name;

    /// <summary>Verifies the bank's history and compares it with the client's. Neither changes.</summary>
    /// <param name="bank">Null for the address that the client knows.</param>
    /// <exception cref="CliException">The client has no need to rejoin, or cannot do so now.</exception>
    public static async Task<Rejoin> InspectAsync(string data, string name, Uri? bank, CancellationToken cancel)
    {
        if (ClientFolder.FindIdentity(ClientFolder.PathOf(data, name)) is not { BankKey: not null })
        {
            throw Refuse($"no client {name} has joined a bank from here. Check --name and --data.");
        }

        Rejoin rejoin = new(ClientFolder.Open(data, name, bank?.ToString()));
        try
        {
            rejoin._bank = await ServingBank.FindAsync(rejoin._folder.Identity, rejoin._folder.Keys, cancel);
            await rejoin.DownloadAsync(cancel);
            rejoin.RequireFork();
            rejoin.Plan = RejoinPlan.Of(rejoin._folder, rejoin._ledger.State, rejoin._branch);
            return rejoin;
        }
        catch
        {
            rejoin.Dispose();
            throw;
        }
    }

    /// <summary>Takes the history that <see cref="Plan"/> describes.</summary>
    public async Task AcceptAsync(CancellationToken cancel)
    {
        // A fork that the operator has not seen raises the ALARM, and the decision may go the other way.
        await ForkReporter.SendAsync(_folder, _folder.Mark?.Checkpoint, _bank, cancel);
        await ServingBank.RequireAsync(_bank, Name, _folder.Keys, cancel);
        _folder.Update(_folder.Identity);
        ChainSwap.Run(_folder, _ledger.State, _branch, _ledger.Checkpoint!);
        _folder.Update(_folder.Identity with { Id = Plan.Account });
    }

    public void Dispose() => _folder.Dispose();

    private static CliException Refuse(string message, Exception? cause = null) =>
        new(ExitCode.Failed, message, cause);

    private async Task DownloadAsync(CancellationToken cancel)
    {
        _ledger = new VerifiedLedger(_bank, Pin.Of(_folder.Identity.BankKey!.Value)) { Downloaded = KeepBranch };
        try
        {
            await _ledger.UpdateAsync(_folder.Keys, cancel);
        }
        catch (ApiException refused) when (ReadAccess.IsRefusal(refused))
        {
            throw Refuse(
                $"the bank does not let the key of {Name} read the ledger, so the histories cannot be compared. It may "
                    + "have lost the account or its latest key. Ask the operator for the output of "
                    + "'blockchain invite', and give it with --bank.",
                refused);
        }
    }

    private void KeepBranch(long from, IReadOnlyList<Block> page)
    {
        if (page.Count > 0 && _ledger.State.LedgerId != _folder.Identity.Ledger)
        {
            throw ClientFolder.OtherLedger(_folder.Path, _bank.Authority);
        }

        _branch.AddRange(
            page.Where((_, i) => !_folder.Ledger.Holds(new BlockRef(from + i, _ledger.State.HashAt(from + i)))));
    }

    private void RequireFork()
    {
        if (_ledger.State.Count - _branch.Count == _folder.Ledger.Count)
        {
            throw Refuse($"the history of {Name} agrees with the bank's, so there is no need to rejoin.");
        }

        if (_branch.Count == 0)
        {
            throw CliException.Failed(
                $"the history of {Name} is ahead of the bank's, but has not diverged.", Advice.StartClient(Name));
        }
    }
}
