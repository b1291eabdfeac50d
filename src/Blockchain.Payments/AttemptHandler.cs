using System.Runtime.CompilerServices;

// Each package stands alone, so it compiles this file into its own namespace.
#if PAYMENTS_PACKAGE
namespace Blockchain.Payments;
#else
namespace Blockchain.Records;
#endif

/// <summary>Sees each attempt of a write, below any retry handler. It lets the caller's key win over that of
/// <see cref="CallKeys"/>, and notes a repeat, whose refusal says nothing about the attempts before it.</summary>
internal sealed class AttemptHandler : DelegatingHandler
{
    // A handler that copies a request, as hedging does, still shares its body.
    private static readonly ConditionalWeakTable<HttpContent, Attempts> Sent = [];

    public static bool WasRepeated(HttpRequestMessage request) =>
        request.Content is { } body && Sent.TryGetValue(body, out Attempts? attempts) && attempts.Count > 1;

    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        if (request.Content is { } body)
        {
            Sent.GetValue(body, static _ => new()).Add();
            if (request.Headers.Contains("Idempotency-Key"))
            {
                body.Headers.Remove(CallKeys.Header);
            }
        }

        return base.SendAsync(request, cancellationToken);
    }

    private sealed class Attempts
    {
        private int _count;

        public int Count => Volatile.Read(ref _count);

        public void Add() => Interlocked.Increment(ref _count);
    }
}
