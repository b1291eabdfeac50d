using Blockchain.Client.Application;
using Blockchain.Client.Service;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary>What a command runs with.</summary>
/// <param name="Notice">Receives warnings, progress, and what the command waits for; null for nobody.</param>
/// <param name="Columns">The width available at a prompt; null for the tables that scripts read.</param>
internal sealed record CommandContext(
    Operation Op, Action<string>? Notice, Func<int>? Columns, CancellationToken Cancellation)
{
    /// <summary>Told the idempotency keys of a list before it is paid; null for nobody.</summary>
    public Action<HashSet<string>>? Listed { get; init; }

    /// <summary>Null unless a script waits for the result.</summary>
    public ScriptCall? Call { get; init; }

    public ChainCommands Chain => new(Op.Session, Op.Queries, Columns);

    public StateCommands State => new(Op.Session, Op.Queries, isAtPrompt: Columns is not null);

    public static async Task<Reply> NotFoundAsync(AccountWord account, ClientQueries queries) =>
        Replies.Of(Rejection.NoSuchAccount(account.ToString(), (await queries.StatusAsync()).Id != 0));

    /// <summary>Answers for an account's number, or with null for the client's own account.</summary>
    public async Task<Reply> ForAccountAsync(AccountWord? account, Func<int?, Task<Reply>> answer)
    {
        if (account is not { } word)
        {
            return await answer(null);
        }

        int? id = await Op.Queries.ResolveAsync(word.ToString());
        if (id is null)
        {
            // It may have been opened in a block that this copy lacks.
            await Op.Copy.RefreshAsync();
            id = await Op.Queries.ResolveAsync(word.ToString());
        }

        return await (id is null ? NotFoundAsync(word, Op.Queries) : answer(id));
    }
}
