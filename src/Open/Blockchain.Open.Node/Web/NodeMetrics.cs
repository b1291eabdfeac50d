using System.Diagnostics.Metrics;
using Blockchain.Open.Node.Service;

namespace Blockchain.Open.Node.Web;

/// <summary>What monitors see of a node: its counters, and how much it has of everything.</summary>
internal static class NodeMetrics
{
    /// <summary>Adds all of it to a meter.</summary>
    public static void Publish(Meter meter, NodeService service)
    {
        service.Counters.Publish(meter);
        Add("blockchain_height", "Height of the tip.", static size => size.Height);
        Add("blockchain_headers", "Height of the best header.", static size => size.Headers);
        Add("blockchain_pending", "Transactions in the mempool.", static size => size.Pending);
        Add("blockchain_peers", "Nodes connected.", static size => size.Peers);
        Add("blockchain_transactions", "Transactions on the best chain.", static size => size.Transactions);
        meter.CreateObservableGauge(
            "blockchain_addresses_known", () => service.Book.Count, description: "Known peer addresses.");

        void Add(string name, string help, Func<NodeSize, int> read) =>
            meter.CreateObservableGauge(name, () => read(service.Size), description: help);
    }
}
