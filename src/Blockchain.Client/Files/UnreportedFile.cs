using System.Collections.Concurrent;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Client.Files;

/// <summary>The paid orders without a key whose result only a later script has printed. That may have been an earlier
/// step of a job that is about to enter them again. Any thread may call any member.</summary>
public sealed class UnreportedFile
{
    private readonly ConcurrentDictionary<TransferId, Transfer> _orders = new();
    private readonly Lock _writing = new();
    private readonly string _path;

    public UnreportedFile(ClientFolder folder)
    {
        _path = Path.Combine(folder.Path, "unreported");
        HashSet<TransferId> listed = IdFile.TryRead(_path) ?? throw new StoreFaultException(
            $"cannot read {_path}, which lists the payments whose result was never reported. If its permissions are "
                + $"right, it is damaged. {StorageAdvice.MoveFile}. {StorageAdvice.RestartClient}");
        foreach (TransferId id in listed)
        {
            if (folder.Ledger.TryFind(id, out long index, out _) && folder.Chain.Read(index, 1)[0].Movement is { } paid)
            {
                _orders[id] = paid.Transfer;
            }
        }
    }

    public IEnumerable<Transfer> Orders => _orders.Select(each => each.Value);

    public void Add(Transfer order)
    {
        _orders[order.Id] = order;
        Write();
    }

    public void Remove(TransferId id)
    {
        if (_orders.TryRemove(id, out _))
        {
            Write();
        }
    }

    private void Write()
    {
        lock (_writing)
        {
            IdFile.Write(_path, _orders.Keys);
        }
    }
}
