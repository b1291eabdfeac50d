using Blockchain.Client.Application;
using Blockchain.Client.Links;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary><c>delay</c>.</summary>
/// <param name="Change">Null only to show the delays.</param>
internal sealed record DelayCommand(PeerDelays? Change) : Command
{
    public static readonly CommandSpec Spec =
        new("delay", [], "[CLIENT] [DURATION|off]", "delay messages from one peer, or all", int.MaxValue, Read)
        {
            Details = "'delay bob 5s' holds back what bob sends to this client, for at most 60s. 'delay off' delivers "
                + "everything that is held, in order. 'delay' alone shows the settings. " + HelpText.ResortRecipe,
        };

    public override Requirement Requirement => Requirement.LockState;

    internal override async Task<Reply> RunAsync(CommandContext context)
    {
        DelayLine line = context.Op.Session.Delays ?? throw new NotSupportedException();
        ClientStatus status = await context.Op.Queries.StatusAsync();

        // --delay may have named a client that does not exist, and that entry must be removable.
        IEnumerable<string> listed = line.Delays.Peers.Select(each => each.Peer);
        IEnumerable<string> named = Change?.Peers.Select(each => each.Peer) ?? [];
        foreach (string peer in named.Except(listed, StringComparer.OrdinalIgnoreCase))
        {
            if (await context.Op.Queries.ResolveAsync(peer) is not (> 0 and var id) || id > status.Accounts)
            {
                return Replies.Of(Rejection.NoSuchAccount(peer, status.Id != 0));
            }

            if (id == status.Id)
            {
                return Replies.Of(Rejection.Invalid(
                    $"{peer} is this client. Delays apply to incoming messages, so name the sender."));
            }
        }

        if (Change is { } change)
        {
            await line.ChangeAsync(change);
        }

        return Replies.Text("delay", (await line.DescribeAsync()).Text);
    }

    private static ReadResult Read(IReadOnlyList<string> words)
    {
        try
        {
            char separator = words.Count == 2 && !words.Any(word => word.Contains('=')) ? '=' : ' ';
            return new DelayCommand(words.Count == 0 ? null : PeerDelays.Parse(string.Join(separator, words)));
        }
        catch (FormatException error)
        {
            return new ParseFault($"delay: {error.Message}. Usage: {Spec.Usage}");
        }
    }
}
