namespace Blockchain.Infrastructure.Http;

/// <summary>Somebody answers at an address who has not shown the key that belongs there. Nothing was sent.</summary>
public sealed class WrongKeyException(string message, Exception inner)
    : HttpRequestException(HttpRequestError.SecureConnectionError, message, inner);
