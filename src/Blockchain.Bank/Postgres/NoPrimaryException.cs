using Npgsql;

namespace Blockchain.Bank.Postgres;

/// <summary>None of several servers accepted a connection for writing. The message has each server's error.</summary>
internal sealed class NoPrimaryException(IReadOnlyDictionary<string, Exception> faults) : NpgsqlException(
    string.Join("; ", faults.OrderBy(fault => fault.Key, StringComparer.Ordinal)
        .Select(fault => $"{fault.Key}: {PostgresFaults.CauseOf(fault.Value)}")))
{
    /// <summary>The latest error of each server.</summary>
    public IEnumerable<Exception> Faults => faults.Values;
}
