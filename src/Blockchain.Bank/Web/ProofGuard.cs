using System.Collections.Concurrent;
using System.Security.Cryptography;
using Blockchain.Bank.Service;
using Blockchain.Core.Bytes;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Bank.Web;

/// <summary>Issues the web listener's challenges, and finds out which key a caller holds. A challenge is derived from
/// the time and a secret of this run, so nothing is stored for a caller without an account. Access is decided
/// afterward, on every request.</summary>
internal sealed class ProofGuard(BankService service, KeyPair keys, StrangerLimits strangers, TimeProvider time)
{
    /// <summary>A challenge is issued for one period, and accepted until the end of the next.</summary>
    public static readonly TimeSpan Period = TimeSpan.FromMinutes(10);

    private readonly byte[] _secret = RandomNumberGenerator.GetBytes(Hash.Size);
    private readonly Hash _pin = Pin.Of(keys.PublicKey);

    // Each key's last valid header. A tab repeats it with every poll, and verifying it costs more than the answer.
    private readonly ConcurrentDictionary<PublicKey, string> _verified = new();

    private long CurrentPeriod => time.GetUtcNow().UtcTicks / Period.Ticks;

    public ChallengeDto Issue() => new($"{_pin}", $"{ChallengeOf(CurrentPeriod)}");

    /// <summary>Middleware that sets <see cref="WebCaller"/>.</summary>
    public Task IdentifyAsync(HttpContext context, RequestDelegate next)
    {
        context.Features.Set(new WebCaller(Key: null));
        string? header = context.Request.Headers[KeyProof.Header];
        if (header is null)
        {
            return next(context);
        }

        if (KeyProof.Read(header) is not { } proof)
        {
            return Refuse(Problems.BadRequest($"the {KeyProof.Header} header is malformed."));
        }

        long period = CurrentPeriod;
        if (proof.Challenge != ChallengeOf(period) && proof.Challenge != ChallengeOf(period - 1))
        {
            context.Response.Headers.WWWAuthenticate = KeyProof.Header;
            return Refuse(Problems.Of(
                StatusCodes.Status401Unauthorized, ProblemTypes.Prefix + "expired-challenge", "Expired challenge",
                $"the challenge has expired. GET {WebRoutes.Challenge} gives a new one."));
        }

        // A key without an account grants nothing, so its signature is not worth checking.
        if (proof.Key is not { } key || !service.Knows(key))
        {
            return next(context);
        }

        bool isRepeated = PartyGuard.IsSame(header, _verified.GetValueOrDefault(key));
        if (!isRepeated && !strangers.AllowsProof(context.Connection.RemoteIpAddress))
        {
            return PartyGuard.TooMany(context).ExecuteAsync(context);
        }

        if (isRepeated || proof.IsSignedFor(_pin))
        {
            _verified[key] = header;
            context.Features.Set(new WebCaller(key));
        }

        return next(context);

        Task Refuse(IResult refusal) => PartyGuard.Limit(context, refusal).ExecuteAsync(context);
    }

    private Hash ChallengeOf(long period) => new(HMACSHA256.HashData(_secret, BitConverter.GetBytes(period)));
}
