using System.Security.Cryptography;
using Blockchain.WebTests.Support;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary><c>tab/sha256.js</c>, against the platform's SHA-256.</summary>
[Collection(LightTabCollection.Name)]
public sealed class TabHashTests(Chromium browser)
{
    [TabFact]
    public async Task Digests_are_right_for_every_kind_of_padding_and_change_no_other_byte()
    {
        int[] lengths = [.. Enumerable.Range(0, 300), 65_536, 1_000_003];
        byte[] data = new byte[lengths[^1]];
        new Random(1).NextBytes(data);
        await using WebBank bank = await WebBank.CreateAsync();
        await using Phone phone = new(browser);
        await phone.OpenAsync($"{bank.Link.Split('#')[0]}client.json");

        string[] results = await phone.Page.EvaluateAsync<string[]>(
            """
            async ([base64, lengths]) => {
                const { sha256 } = await import("/tab/sha256.js");
                const memory = Uint8Array.from("-".repeat(35) + atob(base64), each => each.charCodeAt(0));
                return lengths.map(length => {
                    sha256(memory, 35, length, 1);
                    return btoa(String.fromCharCode(...memory.subarray(0, 35)));
                });
            }
            """,
            new object[] { Convert.ToBase64String(data), lengths });

        results.Should().Equal(lengths.Select(length =>
            Convert.ToBase64String([.. "-"u8, .. SHA256.HashData(data.AsSpan(0, length)), .. "--"u8])));
    }
}
