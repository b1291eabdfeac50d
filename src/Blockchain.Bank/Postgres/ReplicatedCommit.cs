using Npgsql;

namespace Blockchain.Bank.Postgres;

/// <summary>If its wait for a synchronous replica is cancelled, PostgreSQL reports a commit as successful and only adds
/// a warning. A failover can lose such a commit, so it must not count as durable.</summary>
internal static class ReplicatedCommit
{
    /// <summary>Makes the session's commits wait for the disk and the synchronous replicas. A session's own value
    /// also outlasts a reload of the server's configuration.</summary>
    public const string Pin = """
        SELECT set_config('synchronous_commit',
            CASE current_setting('synchronous_commit') WHEN 'remote_apply' THEN 'remote_apply' ELSE 'on' END, false)
        """;

    // The warning has no SQLSTATE of its own, and its text depends on the server's language.
    private const string WaitRoutine = "SyncRepWaitForLSN";

    /// <summary>Runs a command that commits.</summary>
    /// <exception cref="NpgsqlException">It failed, or may not have been replicated.</exception>
    public static T Run<T>(NpgsqlCommand command, Func<NpgsqlCommand, T> execute)
    {
        NpgsqlConnection connection = command.Connection!;
        bool isCancelled = false;
        connection.Notice += OnNotice;
        try
        {
            T result = execute(command);
            return isCancelled
                ? throw new NpgsqlException(
                    "the wait for the synchronous replica was cancelled, so the last commit may not be replicated")
                : result;
        }
        finally
        {
            connection.Notice -= OnNotice;
        }

        void OnNotice(object sender, NpgsqlNoticeEventArgs notice) =>
            isCancelled |= notice.Notice is { Routine: WaitRoutine, InvariantSeverity: "WARNING" };
    }
}
