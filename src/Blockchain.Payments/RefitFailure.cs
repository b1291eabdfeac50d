using System.Text.Json;
using Refit;

// Each package stands alone, so it compiles this file into its own namespace.
#if PAYMENTS_PACKAGE
namespace Blockchain.Payments;
#else
namespace Blockchain.Records;
#endif

/// <summary>Reads the exceptions that a Refit client throws.</summary>
internal static class RefitFailure
{
    public static WriteOutcome OutcomeOf(Exception error) => OfLastAttempt(error) switch
    {
        WriteOutcome.NotApplied when error is ApiExceptionBase call && AttemptHandler.WasRepeated(call.RequestMessage)
            => WriteOutcome.Unknown,
        var outcome => outcome,
    };

    /// <summary>A string in the response's problem details; null if the body has none of that name.</summary>
    public static string? Field(ApiException response, string name)
    {
        try
        {
            using JsonDocument body = JsonDocument.Parse(response.Content ?? string.Empty);
            return body.RootElement.TryGetProperty(name, out JsonElement field) ? field.GetString() : null;
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            // A proxy can send any body.
            return null;
        }
    }

    private static WriteOutcome OfLastAttempt(Exception error) => error switch
    {
        ApiException response =>
            WriteOutcomes.OfResponse((int)response.StatusCode, Field(response, "type"), Field(response, "outcome")),
        ApiRequestException => WriteOutcomes.OfTransport(error.InnerException),
        _ => WriteOutcomes.OfTransport(error),
    };
}
