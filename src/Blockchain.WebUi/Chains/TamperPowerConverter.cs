using System.Text.Json;
using System.Text.Json.Serialization;

namespace Blockchain.WebUi.Chains;

/// <summary>Reads one power, by name or number. The standard converter also takes lists and undefined
/// numbers.</summary>
internal sealed class TamperPowerConverter : JsonConverter<TamperPower>
{
    public override TamperPower Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        string text = reader.TokenType == JsonTokenType.Number ? $"{reader.GetInt32()}" : reader.GetString() ?? "";
        return !text.Contains(',') && Enum.TryParse(text, ignoreCase: true, out TamperPower power)
            && Enum.IsDefined(power) ? power : throw new JsonException();
    }

    public override void Write(Utf8JsonWriter writer, TamperPower value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.ToString());
}
