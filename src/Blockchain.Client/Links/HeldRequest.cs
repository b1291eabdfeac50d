using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Client.Links;

/// <summary>
/// Keeps the client inside the critical section for a while before it asks the bank (`--hold`), so that people can see
/// it there, or kill it. On the loop only.
/// </summary>
internal sealed class HeldRequest(TimeSpan hold, Inbox inbox, BankLink bank, TimeProvider time)
{
    private Token _token;
    private bool _isHeld;

    /// <summary>The request that is being kept from the bank, if any. Read it on the loop.</summary>
    public Token? Current => _isHeld ? _token : null;

    /// <summary>Asks the bank when the client has been inside long enough. The process asks again now and then; that
    /// waits no second time.</summary>
    public void Ask(ToBank.Apply apply, CancellationToken stoppingToken)
    {
        Token token = apply.Request.Token;
        if (hold > TimeSpan.Zero && token != _token)
        {
            _token = token;
            _isHeld = true;
            _ = AskLaterAsync(apply, stoppingToken);
        }
        else if (!_isHeld)
        {
            bank.Send(apply);
        }
    }

    private async Task AskLaterAsync(ToBank.Apply apply, CancellationToken stoppingToken)
    {
        await Task.Delay(hold, time, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await inbox.PostAsync(
            _ =>
            {
                // In a later view the client may have asked for another turn meanwhile.
                if (apply.Request.Token == _token)
                {
                    _isHeld = false;
                    bank.Send(apply);
                }

                return null;
            },
            CancellationToken.None).ConfigureAwait(false);
    }
}
