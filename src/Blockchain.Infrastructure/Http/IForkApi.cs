using System.Text.Json.Serialization;
using Refit;

namespace Blockchain.Infrastructure.Http;

/// <summary>The route by which a stopped client shows the bank where their histories diverge.</summary>
public interface IForkApi : IDisposable
{
    [Post(BankRoutes.ForkReport)]
    Task<ForkPageAnswer> ReportAsync([Body] ForkPage page, CancellationToken cancellationToken);
}

/// <summary>One page of a fork report. Pages go backward from the checkpoint, so each ends at a hash that the bank
/// already trusts. A page without blocks asks what the bank needs.</summary>
/// <param name="From">The index of the page's first block.</param>
/// <param name="Previous">The hash of the block before that one.</param>
/// <param name="Blocks">The blocks, as a <see cref="BlockStream"/>.</param>
/// <param name="Uncovered">The client's blocks after the checkpoint, in the same form.</param>
public sealed record ForkPage(
    string Name, CheckpointDto Checkpoint, long From, string Previous, byte[] Blocks, byte[] Uncovered)
{
    /// <summary>The size of each list of blocks that a client sends.</summary>
    public const int MaxBytes = 256 << 10;
}

/// <summary>What the bank still needs for a fork report.</summary>
/// <param name="Next">The index of the block that must end the next page; null if it needs nothing more.</param>
/// <param name="Length">The ledger's length, if the checkpoint is beyond it. A page without blocks that starts there
/// shows whether the client is merely ahead.</param>
public sealed record ForkPageAnswer(long? Next, long? Length);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(ForkPage))]
[JsonSerializable(typeof(ForkPageAnswer))]
public sealed partial class ForkJson : JsonSerializerContext;
