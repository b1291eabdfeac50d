using System.Runtime.ExceptionServices;
using Blockchain.Bank.Store;
using Blockchain.Core.Protocol;

namespace Blockchain.Bank.Service;

/// <summary>Stores the policy whenever it has changed. It is cheap enough to call after every step.</summary>
internal sealed class PolicyWriter(ILedgerStore store)
{
    private readonly string _term = OrderedPolicy.NewTerm();
    private BankPolicy? _stored;
    private ExceptionDispatchInfo? _failure;

    public bool HasSaved(BankPolicy policy) => ReferenceEquals(policy, _stored);

    /// <remarks>After one failure every call fails, so the next step stops the bank even if a request handler caught
    /// the first exception.</remarks>
    /// <param name="repeated">A setting that counts as changed even if its value is the same.</param>
    public void Save(BankPolicy policy, string? repeated = null)
    {
        _failure?.Throw();
        if (HasSaved(policy))
        {
            return;
        }

        try
        {
            StoredPolicy.Save(store, policy, _term, repeated);
            _stored = policy;
        }
        catch (Exception fault)
        {
            _failure = ExceptionDispatchInfo.Capture(fault);
            throw;
        }
    }
}
