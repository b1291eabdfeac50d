using Blockchain.Client.Links;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Client.Service;

public static class ClientSessionExtensions
{
    /// <summary>How long an operation that works without the bank waits for it.</summary>
    public static readonly TimeSpan SyncTimeout = TimeSpan.FromSeconds(3);

    extension(IClientSession session)
    {
        /// <inheritdoc cref="UntoldPayments.Report"/>
        public void Reported(TransferId id)
        {
            session.Payments?.Report(id);
            session.Told(id);
        }

        /// <summary>Runs a check, and submits the order that follows from it in the same visit to the loop.</summary>
        /// <returns>No submission if <paramref name="decide"/> returns no order.</returns>
        public async Task<(T Check, SubmitResult? Submitted)> CheckAndSubmitAsync<T>(
            Func<ClientProcess, T> check, Func<T, Transfer?> decide, ScriptCall? call)
            where T : class
        {
            T? result = null;
            SubmitResult? sent = await session.TrySubmitAsync(process => decide(result = check(process)), null, call);
            return (result ?? throw new InvariantException("an order is checked before it is answered"), sent);
        }

        /// <summary>Whether the bank says that it is being restored.</summary>
        public async Task<bool> IsBankRestoringAsync() =>
            await session.ProbeBankAsync(BankProbe.Fresh) is { IsRestoring: true };
    }
}
