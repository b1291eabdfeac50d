using System.Buffers.Text;
using System.Text.Json.Nodes;

namespace Blockchain.IntegrationTests.Support;

internal static class BankToken
{
    /// <summary>What follows an address to read as the data folder's operator; empty if it has no bank.</summary>
    public static string FragmentOf(TempFolder data) =>
        data.Sub("bank", "admin.json") is var file && File.Exists(file)
        && JsonNode.Parse(File.ReadAllText(file)) is { } admin
            ? "#" + Base64Url.EncodeToString(
                [.. Convert.FromHexString($"{admin["pin"]}"), .. Base64Url.DecodeFromChars($"{admin["token"]}")])
            : "";

    /// <summary>Reads from that bank, or from a client that asks it.</summary>
    public static async Task<JsonNode> ReadAsync(this HttpClient http, TempFolder data, string url)
    {
        using HttpRequestMessage request = new(HttpMethod.Get, url);
        if (Infrastructure.Keys.Pin.RightOf(new(url + FragmentOf(data))) is { } token)
        {
            request.Headers.Authorization = new("Bearer", token);
        }

        using HttpResponseMessage response = await http.SendAsync(request);
        return JsonNode.Parse(await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync())!;
    }
}
