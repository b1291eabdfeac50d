using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Application;

/// <summary>Finds pending transfers by the <see cref="KeyForms.Similar"/> form of their keys. Each is indexed once,
/// and not again for every later payment. On the event loop only.</summary>
internal sealed class PendingKeys(ClientProcess process)
{
    private const int MinRebuildAt = 256;

    private readonly Dictionary<string, List<Transfer>> _byForm = [];
    private long _cursor;
    private int _rebuildAt = MinRebuildAt;

    public ClientProcess Process => process;

    /// <summary>In the order of acceptance, without those that are about to be held.</summary>
    public IEnumerable<Transfer> Find(string form) => _byForm.TryGetValue(form, out List<Transfer>? known)
        ? known.Where(each => process.IsPending(each.Id) && process.HoldOf(each.Id) == HoldState.None)
        : [];

    /// <summary>Adds the new transfers. Those that have ended are dropped whenever the index has doubled.</summary>
    public void Refresh()
    {
        bool rebuilds = _byForm.Count >= _rebuildAt;
        if (rebuilds)
        {
            _byForm.Clear();
            _cursor = 0;
        }

        foreach (Transfer transfer in process.PendingSince(ref _cursor).Where(each => each.PaymentKey.Length > 0))
        {
            string form = KeyForms.Similar(transfer.PaymentKey);
            _byForm.TryAdd(form, []);

            // A held transfer comes a second time when it is sent.
            _byForm[form].RemoveAll(each => each.Id == transfer.Id || !process.IsPending(each.Id));
            _byForm[form].Add(transfer);
        }

        _rebuildAt = rebuilds ? Math.Max(MinRebuildAt, 2 * _byForm.Count) : _rebuildAt;
    }
}
