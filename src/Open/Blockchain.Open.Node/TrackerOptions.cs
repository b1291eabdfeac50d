using Blockchain.Hosting.Http;
using Blockchain.Infrastructure;

namespace Blockchain.Open.Node;

/// <summary>How a tracker runs.</summary>
public sealed class TrackerOptions : ICheckedOptions
{
    /// <summary>Address and port to listen on; port 0 takes a free one.</summary>
    public string Listen { get; init; } = "127.0.0.1:7000";

    /// <summary>Host by which nodes reach the tracker; null when that is the address.</summary>
    public string? Advertise { get; init; }

    /// <summary>Additional names that are accepted in the Host header.</summary>
    public IReadOnlyList<string> AllowedHosts { get; init; } = [];

    /// <summary>Silence after which a member is removed.</summary>
    public TimeSpan Silence { get; init; } = NodeLimits.TrackerSilence;

    /// <summary>Whether addresses other than loopback are allowed.</summary>
    public bool AllowRemote { get; init; }

    /// <inheritdoc/>
    public IEnumerable<string> Faults()
    {
        if (WebListening.FaultOf(Listen, AllowRemote) is { } fault)
        {
            yield return fault;
        }

        if (Silence < NodeLimits.ShortestSilence || Silence > NodeLimits.LongestSilence)
        {
            yield return $"a timeout of {Silence.TotalSeconds} s is not between "
                + $"{NodeLimits.ShortestSilence.TotalSeconds} and {NodeLimits.LongestSilence.TotalSeconds} s. Choose "
                + "another.";
        }
    }
}
