using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.Links;

/// <summary>Why a bank accepts no transfers.</summary>
/// <param name="State">One of <see cref="BankStates"/>; null if the answer has none.</param>
/// <param name="Reason">As a clause.</param>
public sealed record BankRefusal(string? State, string Reason)
{
    public const string Restoring = "the bank is being restored from a backup or a replica. Keep this program open "
        + "on every device that you use, because the bank may need its blocks";

    public bool IsRestoring => State is BankStates.Awaiting or BankStates.Recovering;

    public bool IsAlarm => State == BankStates.Alarm;

    public static Task<BankRefusal?> AskAsync(IBankApi bank, CancellationToken cancel) =>
        AskAsync(bank, needsYes: false, cancel);

    /// <summary>Needs neither an account nor a link.</summary>
    /// <returns>Null if the bank accepts transfers, or does not say.</returns>
    /// <param name="needsYes">Whether any other failure, such as a rate limit, counts as a refusal.</param>
    public static async Task<BankRefusal?> AskAsync(IBankApi bank, bool needsYes, CancellationToken cancel)
    {
        using HttpResponseMessage answer = await bank.GetReadyAsync(cancel);
        if (answer.Headers.TryGetValues(BankStates.Header, out IEnumerable<string>? states))
        {
            string state = states.First();
            BankRefusal? refusal = BankStates.Explain(state) is { } reason ? new(state, reason) : null;
            return refusal is { IsRestoring: true } ? refusal with { Reason = Restoring } : refusal;
        }

        return needsYes && !answer.IsSuccessStatusCode
            ? new BankRefusal(null, $"it answers with status {(int)answer.StatusCode}")
            : null;
    }
}
