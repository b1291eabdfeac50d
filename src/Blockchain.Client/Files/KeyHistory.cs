using System.Text.Json;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Messages;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.Files;

/// <summary>The key changes that a client has signed, oldest first. They are part of its identity, and so of every
/// backup.</summary>
internal sealed class KeyHistory(KeyHandover[] handovers)
{
    private const string Member = "keyHandovers";

    // More than a join carries, because some may have been refused.
    private const int Capacity = 4 * Limits.KeyHandovers;

    public static KeyHistory Empty { get; } = new([]);

    public static KeyHistory Read(JsonElement identity) => identity.TryGetProperty(Member, out JsonElement list)
        ? new(KeyHandoverDto.Read(list.Deserialize(WireJson.Default.KeyHandoverDtoArray), Capacity))
        : Empty;

    public void Write(Utf8JsonWriter identity)
    {
        if (handovers.Length > 0)
        {
            identity.WritePropertyName(Member);
            JsonSerializer.Serialize(
                identity, Array.ConvertAll(handovers, KeyHandoverDto.Of), WireJson.Default.KeyHandoverDtoArray);
        }
    }

    /// <summary>Adds a change, in place of an earlier one to the same key.</summary>
    public KeyHistory With(KeyHandover added) => new([.. Except(added.To.PublicKey).Append(added).TakeLast(Capacity)]);

    public KeyHistory Without(PublicKey key) => new([.. Except(key)]);

    /// <summary>The changes that a join with this key carries.</summary>
    public IReadOnlyList<KeyHandover> LeadingTo(PublicKey key)
    {
        List<KeyHandover> path = [];
        while (path.Count < Limits.KeyHandovers && Array.Find(handovers, each => each.To.PublicKey == key) is { } last)
        {
            path.Insert(0, last);
            key = last.From;
        }

        return path;
    }

    private IEnumerable<KeyHandover> Except(PublicKey key) => handovers.Where(each => each.To.PublicKey != key);
}
