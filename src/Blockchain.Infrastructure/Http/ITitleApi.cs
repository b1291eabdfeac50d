using Refit;

namespace Blockchain.Infrastructure.Http;

/// <summary>The route by which <c>client --web</c> learns the group's name.</summary>
public interface ITitleApi : IDisposable
{
    [Get(BankRoutes.Title)]
    Task<TitleDto> GetAsync(CancellationToken cancellationToken);
}

/// <summary>What the account page calls the group.</summary>
/// <param name="Title">The value of <c>bank --web-title</c>; null without that option.</param>
public sealed record TitleDto(string? Title);
