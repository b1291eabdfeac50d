using System.Text;
using Blockchain.Client.Application;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary>Replies and lines that need no question to the client.</summary>
public static class Replies
{
    private const int MaxLogBytes = 1 << 20;

    /// <summary>The outcome of a transfer.</summary>
    public static Reply Settled(ClientEvent.Settled settled, Wording wording)
    {
        Block.Payment block = settled.Block;
        TransferAnswer answer = Answer(block, settled.Index, settled.Hash) with
        {
            BalanceBefore = settled.BalanceBefore.ToString(), BalanceAfter = settled.Balance.ToString(),
        };
        return new Reply(
            block.Outcome == Outcome.Success ? ExitCode.Done : ExitCode.Failed,
            [
                wording.Place(block, settled.Index) + Details(block.Transfer),
                .. settled.ConcernsBalance ? [Wording.Balance(settled)] : (string[])[],
            ],
            answer);
    }

    /// <summary>A payment that was made before under the same payment key: its outcome stands.</summary>
    public static Reply PaidBefore(Block.Payment block, long index, Hash hash, Wording wording) => new(
        ExitCode.Done,
        [$"{wording.Place(block, index)}   paid before as {Wording.Plain(block.Transfer.PaymentKey)}"
            + Details(block.Transfer with { PaymentKey = string.Empty })],
        Answer(block, index, hash) with { Replayed = true });

    /// <summary>A payment that an earlier run had left unfinished.</summary>
    public static Reply Earlier(Block.Payment block, long index, Hash hash, Wording wording) => new(
        ExitCode.Done, [$"from before: {wording.Place(block, index)}"],
        Answer(block, index, hash) with { Earlier = true })
    {
        Outcomes = [block.Transfer.Id],
    };

    /// <summary>A transfer that was found in the chain.</summary>
    internal static Reply Recorded(Block.Payment block, long index, Hash hash, Wording wording) => new(
        block.Outcome == Outcome.Success ? ExitCode.Done : ExitCode.Failed,
        [wording.Place(block, index) + Details(block.Transfer)], Answer(block, index, hash))
    {
        Outcomes = [block.Transfer.Id],
    };

    /// <summary>The memo and key of a transfer, to append to its result line.</summary>
    public static string Details(Transfer transfer) => Wording.Plain(
        (transfer.Memo.Length == 0 ? string.Empty : $"   memo \"{transfer.Memo}\"")
            + (transfer.PaymentKey.Length == 0 ? string.Empty : $"   key {transfer.PaymentKey}"));

    public static Reply Of(Rejection rejection)
    {
        int exit = rejection.Code switch
        {
            RejectionCode.Invalid => ExitCode.Usage,
            RejectionCode.Unreachable => ExitCode.Unreachable,
            _ => ExitCode.Failed,
        };
        Reply reply = Reply.Error(exit, rejection.Kind, rejection.Message);
        ProblemDto problem = (ProblemDto)reply.Json;
        return reply with { Json = problem with { Summary = rejection.Summary, Advice = rejection.Advice?.Code } };
    }

    /// <summary>An error of several lines.</summary>
    internal static Reply Error(int exit, string kind, string[] lines) =>
        Reply.Error(exit, kind, string.Join('\n', lines)) with { Lines = lines };

    /// <summary>Adds to the error of an order whether it may still be paid.</summary>
    public static Reply WithOutcome(Reply error, WriteAttempt attempt)
    {
        string text = attempt.Describe(error.Lines[0]);
        return error with { Lines = [text], Json = (ProblemDto)error.Json with { Detail = text } };
    }

    /// <summary>The command that makes a transfer, as <c>--json</c> names it.</summary>
    internal static string CommandOf(Transfer transfer) => transfer.Terms switch
    {
        TransferTerms.Withdrawal => "withdraw",
        TransferTerms.Correction when transfer.Signer != transfer.From => "approve",
        TransferTerms.Refund or TransferTerms.Correction => "refund",
        TransferTerms.Collection => "collect",
        TransferTerms.ClaimPayment or Setting.EndClaim => "owed",
        Setting.Approval => "approve",
        Setting => transfer.Operation.ToLowerInvariant().Replace('_', '-'),
        _ => "transfer",
    };

    private static TransferAnswer Answer(Block.Payment block, long index, Hash hash) => new(
        CommandOf(block.Transfer), block.Transfer.Id.ToString(), block.Transfer.From, block.Transfer.To,
        block.Transfer.Amount.ToString(), block.Key.Token.Clock, block.Key.Token.Client, block.Key.Seq,
        block.Outcome.Status(), block.Outcome.Reason(), index, hash.ToString(), null, null)
    {
        Memo = block.Transfer.Memo,
        Key = block.Transfer.PaymentKey.Length == 0 ? null : block.Transfer.PaymentKey,
    };

    /// <summary>All commands, or one.</summary>
    public static Reply Help(CommandSpec? topic) =>
        Text("help", [.. topic is null ? HelpText.Overview() : HelpText.Of(topic)]);

    /// <summary>A successful reply that consists only of text.</summary>
    internal static Reply Text(string command, params string[] lines) =>
        new(ExitCode.Done, lines, new LinesAnswer(command, lines));

    /// <summary>The end of the log file.</summary>
    public static Reply Log(string path, int count)
    {
        if (path.Length == 0 || !File.Exists(path))
        {
            return Reply.Error(ExitCode.Failed, "no-log", "this client writes no log file.");
        }

        try
        {
            using FileStream file = new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
            file.Seek(Math.Max(0, file.Length - MaxLogBytes), SeekOrigin.Begin);
            using StreamReader reader = new(file, Encoding.UTF8);
            Queue<string> last = new();
            while (reader.ReadLine() is { } line)
            {
                last.Enqueue(line);
                if (last.Count > count)
                {
                    last.Dequeue();
                }
            }

            return new Reply(ExitCode.Done, [.. last, $"({path})"], new LinesAnswer("log", [.. last]));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return Reply.Error(ExitCode.Failed, "no-log", $"the log file {path} cannot be read: {e.Message}");
        }
    }
}
