// Each package stands alone, so it compiles this file into its own namespace.
#if !PAYMENTS_PACKAGE && !RECORDS_PACKAGE
namespace Blockchain.Infrastructure;
#elif PAYMENTS_PACKAGE
namespace Blockchain.Payments;
#else
namespace Blockchain.Records;
#endif

/// <summary>Whether an attempt to write to a ledger took effect.</summary>
public enum WriteOutcome
{
    /// <summary>It may have been applied, or may still be.</summary>
    Unknown,

    /// <summary>This attempt changed nothing, and never will. An earlier attempt may have.</summary>
    NotApplied,

    /// <summary>It was applied, wholly or for some rows of a list.</summary>
    Applied,
}

/// <summary>The rules that decide an outcome. It is unknown unless something proves otherwise.</summary>
#if PAYMENTS_PACKAGE || RECORDS_PACKAGE
internal static class WriteOutcomes
#else
public static class WriteOutcomes
#endif
{
    public const string Field = "outcome";

    private const string OwnProblem = "urn:blockchain:problem:";

    /// <summary>The value of the JSON field <c>outcome</c>.</summary>
    public static string Name(this WriteOutcome outcome) => outcome switch
    {
        WriteOutcome.NotApplied => "not-applied",
        WriteOutcome.Applied => "applied",
        _ => "unknown",
    };

    public static WriteOutcome Parse(string? name) => name switch
    {
        "not-applied" => WriteOutcome.NotApplied,
        "applied" => WriteOutcome.Applied,
        _ => WriteOutcome.Unknown,
    };

    public static string Sentence(this WriteOutcome outcome) => outcome switch
    {
        WriteOutcome.NotApplied => "This attempt changed nothing, but an earlier one may have.",
        WriteOutcome.Applied => "The order was applied before this failure.",
        _ => "The outcome is unknown: the order may have been applied, or may still be.",
    };

    /// <summary>The outcome of a request that got an error response. A status alone proves nothing, because a proxy can
    /// send any status after it has forwarded the request.</summary>
    /// <param name="type">The problem's <c>type</c>; null if the body is not a problem.</param>
    /// <param name="stated">The problem's <c>outcome</c>, which nodes and older servers omit.</param>
    public static WriteOutcome OfResponse(int status, string? type, string? stated)
    {
        if (type?.StartsWith(OwnProblem, StringComparison.Ordinal) != true)
        {
            return WriteOutcome.Unknown;
        }

        if (stated is not null)
        {
            return Parse(stated);
        }

        bool isRefusal = status is >= 400 and < 500 && type != OwnProblem + "http";
        return isRefusal ? WriteOutcome.NotApplied : WriteOutcome.Unknown;
    }

    /// <summary>The outcome of a request that got no response. Only a failure to connect is definite.</summary>
    public static WriteOutcome OfTransport(Exception? error)
    {
        bool isUnconnected = (error as HttpRequestException)?.HttpRequestError
            is HttpRequestError.NameResolutionError or HttpRequestError.ConnectionError
            or HttpRequestError.SecureConnectionError or HttpRequestError.ProxyTunnelError;
        if (!isUnconnected)
        {
            return WriteOutcome.Unknown;
        }

        // A handler's diagnosis, such as "the server requires TLS", does not show that the request was never read.
        return error?.InnerException is HttpRequestException cause ? OfTransport(cause) : WriteOutcome.NotApplied;
    }
}
