using System.Text;
using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>One signer's transfers that have an idempotency key. Those of a snapshot stay encoded until they are
/// needed: nearly every key is new, and searching the bytes shows that.</summary>
internal sealed class KeyedTransferList
{
    // Decoding costs about as much as this many searches.
    private const int MaxSearches = 64;

    private readonly List<Transfer> _transfers = [];
    private readonly Dictionary<string, Transfer> _paid = [];

    // The transfers before those in the list, each followed by a byte that says whether it was paid.
    private byte[] _encoded = [];
    private int _searches;

    /// <summary>In chain order.</summary>
    public IReadOnlyList<Transfer> All
    {
        get
        {
            Decode();
            return _transfers;
        }
    }

    public void Add(Transfer transfer, Outcome outcome)
    {
        if (transfer.PaymentKey.Length == 0)
        {
            return;
        }

        _transfers.Add(transfer);
        if (outcome == Outcome.Success)
        {
            _paid[transfer.PaymentKey] = transfer;
        }
    }

    public Transfer? FindPaid(string key)
    {
        if (_encoded.Length > 0 && key.Length > 0
            && (++_searches > MaxSearches || _encoded.AsSpan().IndexOf(Encoding.UTF8.GetBytes(key)) >= 0))
        {
            Decode();
        }

        return _paid.GetValueOrDefault(key);
    }

    public void Save(SnapshotWriter snapshot) => snapshot.Encoded(writer =>
    {
        writer.Raw(_encoded);
        foreach (Transfer transfer in _transfers)
        {
            transfer.Write(writer);
            writer.U8(ReferenceEquals(_paid.GetValueOrDefault(transfer.PaymentKey), transfer) ? (byte)1 : (byte)0);
        }
    });

    public void Load(SnapshotReader snapshot) => _encoded = snapshot.Values<byte>();

    private void Decode()
    {
        if (_encoded.Length == 0)
        {
            return;
        }

        List<Transfer> earlier = [];
        for (CanonicalReader reader = new(_encoded); reader.Remaining > 0;)
        {
            Transfer transfer = Transfer.Read(ref reader);
            earlier.Add(transfer);
            if (reader.U8() == 1)
            {
                _paid.Add(transfer.PaymentKey, transfer);
            }
        }

        _transfers.InsertRange(0, earlier);
        (_encoded, _searches) = ([], 0);
    }
}
