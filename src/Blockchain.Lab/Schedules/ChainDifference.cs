using System.Text.Json.Nodes;

namespace Blockchain.Lab.Schedules;

/// <summary>Says how a client's chain differs from the bank's.</summary>
internal static class ChainDifference
{
    private const int MostShown = 6;

    /// <summary>Names the first transfer that differs, and shows both chains from shortly before it.</summary>
    public static string Describe(int client, JsonArray bank, string? reported)
    {
        string[] right = Transfers(bank);
        if (JsonNode.Parse(reported ?? "null") is not JsonArray chain)
        {
            return Lines(Show(right, 0), reported ?? "no \"chain\" in its response");
        }

        string[] own = Transfers(chain);
        int same = right.Zip(own).TakeWhile(pair => pair.First == pair.Second).Count();
        int from = Math.Max(right.Length, own.Length) > MostShown ? Math.Max(0, same - 1) : 0;
        string what = same == right.Length ? $"{own[same]}, is one too many"
            : !own.Skip(same).Contains(right[same]) && own.Length < right.Length ? $"{right[same]}, is missing"
            : own.Skip(same).Contains(right[same]) ? $"{right[same]}, must come before {own[same]}"
            : $"{right[same]}, is listed as {own[same]}";
        return $"Transfer {same + 1}, {what}.\n{Lines(Show(right, from), Show(own, from))}";

        string Lines(string first, string second) => $"    the bank   {first}\n    client {client}   {second}";
    }

    private static string[] Transfers(JsonArray chain) => [.. chain.Select(one => one?.ToJsonString() ?? "null")];

    private static string Show(string[] transfers, int from) => $"[{(from > 0 ? "…," : null)}"
        + string.Join(',', transfers.Skip(from).Take(MostShown)) + (transfers.Length > from + MostShown ? ",…]" : "]");
}
