using Blockchain.Bookkeeping.Statements;
using Blockchain.Client.Files;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.AccountPage;

/// <summary>An account's statements from the chains that it had before a successor ledger.</summary>
internal sealed class EarlierStatements(string data, string name)
{
    public EarlierLedger[] List() =>
    [
        .. from directory in EarlierLedgers.Of(data, name)
           let ledger = LocalAccounts.Read(ClientFolder.PathOf(directory, name))?.Ledger
           select new EarlierLedger(Path.GetFileName(directory), ledger?.Short),
    ];

    public Task<ApiResponse> AnswerAsync(string id, ApiRequest request) =>
        AnswerAsync(EarlierLedgers.Of(data, name).FirstOrDefault(each => Path.GetFileName(each) == id), name, request);

    /// <summary>The statement of any account whose client is not running.</summary>
    /// <param name="directory">Its data folder; null if there is none.</param>
    public static Task<ApiResponse> AnswerAsync(string? directory, string name, ApiRequest request)
    {
        StatementQuery query = new(
            request.Parameter("from"), request.Parameter("to"), request.Parameter("format"), request.Parameter("tz"));
        return query.AnswerAsync(
            request, period => Task.Run(() => directory is null ? null : Read(directory, name, period)));
    }

    private static StatementBuilder? Read(string directory, string name, Period period)
    {
        using ClientFolder folder = ClientFolder.Open(directory, name, bank: null);
        if (folder.Ledger.Find(folder.Identity.Id) is not { } account)
        {
            return null;
        }

        StatementBuilder statement = new(folder.Ledger, folder.Ledger.Count, account.Id, period)
        {
            SourceCaveat = DownloadMark.Read(folder.Path)?.Describe(folder.Ledger.Count),
        };
        foreach ((long from, int count) in statement.Ranges)
        {
            foreach ((int offset, Block block) in ChainSwap.Blocks(folder, from, from + count).Index())
            {
                statement.Add(block, from + offset);
            }
        }

        statement.Complete(folder.Ledger);
        return statement;
    }
}
