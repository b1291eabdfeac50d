using System.Text;
using Blockchain.Client.Application;
using Blockchain.Client.Hosting;
using Blockchain.Tests.Client;
using Blockchain.Tests.Client.Terminal;

namespace Blockchain.Tests.Scenarios.Operations;

/// <summary>Uses the clients of a <see cref="Site"/> by script and over HTTP.</summary>
internal static class ClientSteps
{
    public static async Task<string> ScriptAsync(this ClientHost client, string commands, int exit = 0)
    {
        using StringReader input = new(commands);
        using StringWriter output = new();
        ScriptSession script = new(client.Session, input, output, output, new(false, false), TimeProvider.System);
        (await script.RunAsync(default).WaitAsync(SmallNetwork.Patience)).Should().Be(exit, output.ToString());
        return output.ToString();
    }

    public static async Task<TransferResult> PlaceAsync(this ClientApplication app, Order order, BankWait wait) =>
        (await app.RunAsync(
            order.Requirement, default, op => op.RunAsync(order, dryRun: false, wait, default),
            refusal => new TransferResult.Rejected(refusal))).Answer;

    /// <returns>The status code and the body.</returns>
    public static async Task<string> HttpAsync(this Site site, ClientHost client, string request, string body = "")
    {
        string[] words = request.Split(' ');
        using HttpClient http = new();
        using HttpRequestMessage message = new(new HttpMethod(words[0]), new Uri(client.Address, words[1]));
        message.Content = new StringContent(body, Encoding.UTF8, "application/json");
        message.Headers.Authorization =
            new("Bearer", File.ReadAllLines(site.PathOf($"clients/{client.Name}/token"))[0]);
        using HttpResponseMessage response = await http.SendAsync(message);
        return $"{(int)response.StatusCode} {await response.Content.ReadAsStringAsync()}";
    }
}
