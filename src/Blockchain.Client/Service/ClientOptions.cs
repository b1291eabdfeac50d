using System.Net;
using Blockchain.Client.Links;
using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;

namespace Blockchain.Client.Service;

/// <summary>How a client is to run.</summary>
public sealed record ClientOptions : ICheckedOptions
{
    /// <summary>The longest <see cref="Delay"/> and <see cref="Hold"/> that can be asked for.</summary>
    public static readonly TimeSpan LongestDelay = PeerDelays.Limit;

    /// <summary>Address of the bank, for example http://127.0.0.1:8000, or its invitation; null for the bank that the
    /// client knows.</summary>
    public Uri? Bank { get; init; }

    /// <summary>Name of the client; null for a new client with a name of its own, client-N.</summary>
    public string? Name { get; init; }

    /// <summary>The data folder of the installation; the client's is DATA/clients/NAME.</summary>
    public required string DataDirectory { get; init; }

    /// <summary>Where peers reach the client; port 0 for any free one.</summary>
    public IPEndPoint Listen { get; init; } = new(IPAddress.Loopback, 0);

    /// <summary>Host that peers are told, when it is not that of <see cref="Listen"/>; null for that one.</summary>
    public string? Advertise { get; init; }

    /// <summary>Additional names that are accepted in the Host header.</summary>
    public IReadOnlyList<string> AllowedHosts { get; init; } = [];

    /// <summary>How long each message of a peer is held before it is looked at.</summary>
    public TimeSpan Delay { get; init; }

    /// <summary>How long the client stays inside the critical section before it asks the bank.</summary>
    public TimeSpan Hold { get; init; }

    /// <summary>File to which each operation is appended as a line of JSON; null for none.</summary>
    public string? History { get; init; }

    /// <summary>Whether the client may listen on an address that other machines reach.</summary>
    public bool AllowRemote { get; init; }

    /// <summary>Whether to speak https where only this machine can connect, too.</summary>
    public bool Tls { get; init; }

    /// <summary>Whether an existing account with nothing pending joins only when a command requires it.</summary>
    public bool JoinOnDemand { get; init; }

    /// <summary>Whether the client is in the lock group only while it has something to pay.</summary>
    public bool Follow { get; init; }

    /// <summary>Most transfers in one request; for measurements.</summary>
    public int MaxBatch { get; init; } = Limits.RequestTransfers;

    /// <summary>Whether to answer every REQUEST, as the textbook algorithm does.</summary>
    public bool AlwaysReplies { get; init; }

    /// <summary><see cref="Delay"/> together with the delays of single peers.</summary>
    public PeerDelays Delays
    {
        get => field with { All = Delay };
        init => (field, Delay) = (value, value.All.GetValueOrDefault());
    } = PeerDelays.None;

    /// <summary>How long an idle follower stays in the lock group; null for the default.</summary>
    internal int? LingerMs { get; init; }

    /// <summary>Whether the protocol trace is on from the start.</summary>
    public bool Trace { get; init; }

    /// <summary>Whether a generated name has letters instead of a number (<see cref="GeneratedNames"/>).</summary>
    public bool LetteredName { get; init; }

    /// <summary>The URL of the account page that this client runs behind; null for none.</summary>
    public Uri? Page { get; init; }

    /// <inheritdoc/>
    public IEnumerable<string> Faults()
    {
        if (Bank is { IsAbsoluteUri: false } or { Scheme: not ("http" or "https") })
        {
            yield return $"--bank {Bank} is not a valid bank address. Example: http://127.0.0.1:8000.";
        }
        else if (Bank is { Scheme: "http" }
            && new BankAddresses(Bank).All.FirstOrDefault(static bank => !bank.IsLoopback) is { } remote)
        {
            yield return $"--bank {remote} is on another machine, and plain http is allowed only on loopback. Use the "
                + "invitation that 'blockchain invite' prints there.";
        }

        if (Name is not null && !ClientName.IsValid(Name))
        {
            yield return $"--name: {ClientName.Rule}.";
        }

        if (DataDirectory.Length == 0)
        {
            yield return "--data is empty. Specify a folder.";
        }

        if (Delay < TimeSpan.Zero || Delay > LongestDelay)
        {
            yield return $"--delay must be from 0s to {LongestDelay.TotalSeconds:0}s.";
        }

        if (Hold < TimeSpan.Zero || Hold > LongestDelay)
        {
            yield return $"--hold must be from 0s to {LongestDelay.TotalSeconds:0}s.";
        }

        if (!AllowRemote && !IPAddress.IsLoopback(Listen.Address))
        {
            yield return $"--listen {Listen} can be reached by other machines. Add --allow-remote if you intend that.";
        }

        if (MaxBatch is < 1 or > Limits.RequestTransfers)
        {
            yield return $"the batch size must be from 1 to {Limits.RequestTransfers}.";
        }
    }
}
