using System.Text.Json;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Hosting.Commands.Json;

/// <summary>Tells whether an object that is too long for a block can still become a receipt. The members of a receipt
/// may come in any order, and only its lists can be long.</summary>
internal static class ReceiptPrefix
{
    private static readonly Dictionary<string, bool> IsListByMember = WireJson.Default.ReceiptDto.Properties
        .ToDictionary(member => member.Name, member => member.PropertyType.IsArray);

    /// <param name="json">The start of an object, without runs of white space.</param>
    public static bool IsPossible(byte[] json)
    {
        try
        {
            return CountListBytes(json) is { } inLists && json.Length - inLists < ExportFile.MaxBlockLength;
        }
        catch (Exception fault) when (fault is JsonException or InvalidOperationException)
        {
            return false;
        }
    }

    /// <returns>Null if a member shows that it is not a receipt.</returns>
    private static long? CountListBytes(byte[] json)
    {
        Utf8JsonReader reader = new(json, isFinalBlock: false, state: default);
        long bytes = 0;
        while (reader.Read())
        {
            if (reader is not { TokenType: JsonTokenType.PropertyName, CurrentDepth: 1 })
            {
                continue;
            }

            string name = reader.GetString()!;
            if (!IsListByMember.TryGetValue(name, out bool isList)
                || (name == "kind" && reader.Read() && !reader.ValueTextEquals("RECEIPT")))
            {
                return null;
            }

            if (isList && reader.Read() && reader.TokenType == JsonTokenType.StartArray)
            {
                long start = reader.BytesConsumed;
                if (!reader.TrySkip())
                {
                    return bytes + json.Length - start;
                }

                bytes += reader.BytesConsumed - start;
            }
        }

        return bytes;
    }
}
