using Blockchain.Bank.Contracts;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bank.Admin;

/// <summary>The part of a command for a list that runs where the operator is: reading the file, and asking.</summary>
internal sealed record ListRequest(string File, ListOptions Options, Arguments Arguments, AdminConsole Console)
{
    public bool IsDryRun => Arguments.Has("--dry-run");

    /// <summary>What to do with a question about the whole list.</summary>
    public QuestionAction OnQuestion => Console.ActionFor(Arguments, QuestionPolicy.YesOption);

    /// <summary>Whether a person decides on columns and held rows. With <c>--yes</c>, nobody is asked anything.
    /// </summary>
    public bool IsAttended => OnQuestion == QuestionAction.Ask;

    /// <summary>Reads the file, and asks about its conflicts.</summary>
    public async Task<(byte[] Content, ListOptions Options)> LoadAsync(
        Func<byte[], ListOptions, UnusedColumns> read, CancellationToken cancel)
    {
        byte[] content;
        try
        {
            content = await Task.Run(() => ListText.ToUtf8(ListFile.Read(File), Arguments[ListSyntax.Encoding]), cancel)
                .WaitAsync(cancel);
        }
        catch (InvalidDataException error)
        {
            throw new CliException(ExitCode.Failed, $"{File} cannot be read: {error.Message}", error);
        }

        ListOptions options = Options;
        if (IsAttended)
        {
            ListDialog dialog = new(Console.Notices.WriteLine, Console.Ask!);
            (options, _) = await dialog.ResolveAsync(options, chosen => read(content, chosen));
        }

        return (content, options);
    }

    /// <summary>Asks the operator the questions about the whole list.</summary>
    /// <param name="plan">The rows as a table.</param>
    /// <returns>Whether there were any, and they are now answered.</returns>
    /// <exception cref="CliException">The operator declines.</exception>
    public async Task<bool> ConfirmAsync(string[] questions, string[] plan, string verb)
    {
        if (questions is [_, ..])
        {
            await Console.RequireConsentAsync(plan, questions, verb);
        }

        return questions is [_, ..];
    }

    /// <summary>Asks the operator about each held row, unless its key is used, so that it cannot be booked.
    /// </summary>
    /// <returns>The lines to deposit all the same.</returns>
    public async Task<int[]> AcceptAsync(DepositRowDto[] rows)
    {
        List<int> accepted = [];
        foreach (DepositRowDto row in rows.Where(row => row is { Reason: not null, Block: null }))
        {
            await Console.Notices.WriteLineAsync($"line {row.Line}: {row.Reason}");
            if (await Console.ConfirmAsync($"deposit {row.Amount} for {row.Name} anyway?"))
            {
                accepted.Add(row.Line);
            }
        }

        return [.. accepted];
    }
}
