using System.Diagnostics.Metrics;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Client.Service;

/// <summary>What a client counts for monitors besides its links. The loop counts, any thread reads.</summary>
public sealed class ClientMetrics
{
    private long _sections;
    private long _settled;
    private long _linksHashed;
    private long _blocks;
    private volatile bool _isMember;

    public ClientMetrics(Meter meter)
    {
        meter.CreateObservableCounter(
            "blockchain_sections", () => Volatile.Read(ref _sections), description: "Critical sections completed.");
        meter.CreateObservableCounter(
            "blockchain_transfers_settled", () => SettledTransfers, description: "This client's settled transfers.");
        meter.CreateObservableCounter(
            "blockchain_links_hashed", () => Volatile.Read(ref _linksHashed),
            description: "Block hashes computed.");
        meter.CreateObservableGauge(
            "blockchain_blocks", () => Volatile.Read(ref _blocks), description: "Settled blocks of the chain.");
        meter.CreateObservableGauge(
            "blockchain_member", () => _isMember ? 1 : 0, description: "1 in the lock group, 0 outside it.");
    }

    /// <summary>Own transfers that have settled in this life.</summary>
    public long SettledTransfers => Volatile.Read(ref _settled);

    /// <summary>Something happened at the client.</summary>
    public void Happened(ClientEvent happened)
    {
        if (happened is ClientEvent.Left)
        {
            Volatile.Write(ref _sections, _sections + 1);
        }
        else if (happened is ClientEvent.Settled)
        {
            Volatile.Write(ref _settled, _settled + 1);
        }
    }

    /// <summary>Takes what the process counts itself.</summary>
    public void Look(ClientProcess process)
    {
        Volatile.Write(ref _linksHashed, process.Chain.LinksHashed);
        Volatile.Write(ref _blocks, process.Chain.SettledCount);
        _isMember = process.Phase is ClientPhase.Member or ClientPhase.Installing;
    }
}
