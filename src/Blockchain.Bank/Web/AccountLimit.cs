using System.Net;
using Blockchain.Core;
using Blockchain.Hosting.Http;

namespace Blockchain.Bank.Web;

/// <summary>How fast accounts can be opened: each costs a block and brings its deposit.</summary>
/// <param name="classSize">How many people are expected to join together from one address. Each gets two attempts,
/// because a name that is taken counts too.</param>
internal sealed class AccountLimit(int classSize = 0) : IDisposable
{
    /// <summary>Accounts that one address opens at once.</summary>
    public const int AtOnce = 64;

    private readonly CallerLimit _each = new(AtOnce + (2 * classSize), TimeSpan.FromSeconds(10));
    private readonly CallerLimit _all = new((4 * Limits.Members) + (2 * classSize), TimeSpan.FromSeconds(1));

    /// <summary>Whether this caller may open one more now.</summary>
    public bool Allows(IPAddress? caller) => _each.Allows(caller) && _all.Allows(IPAddress.Any);

    /// <inheritdoc/>
    public void Dispose()
    {
        _each.Dispose();
        _all.Dispose();
    }
}
