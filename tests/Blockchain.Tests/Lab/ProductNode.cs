using System.Text.Json.Nodes;
using Blockchain.Core.Exclusion;
using Blockchain.Core.Ledger;
using Blockchain.Lab.Programs;

namespace Blockchain.Tests.Lab;

/// <summary>Plays the contract of the lab with the mutex that the product ships.</summary>
internal sealed class ProductNode : INode
{
    private readonly List<(Token Token, JsonNode Block)> _chain = [];
    private LamportMutex _mutex = new(0, [], new LamportClock(0));
    private JsonNode? _pay;

    public IReadOnlyList<string> Ask(IReadOnlyList<string> lines) =>
        [.. lines.Select(line => Step(JsonNode.Parse(line)!).ToJsonString())];

    public string? End() => null;

    public void Dispose()
    {
        // It is no process.
    }

    private JsonObject Step(JsonNode happened)
    {
        int from = (int?)happened["from"] ?? 0;
        JsonObject[] send = [];
        switch ((string?)happened["kind"] ?? (string?)happened["type"])
        {
            case "init":
                int me = (int)happened["me"]!;
                int[] others = [.. happened["all"]!.AsArray().Select(one => (int)one!).Where(one => one != me)];
                _mutex = new LamportMutex(me, others, new LamportClock(0));
                _chain.Clear();
                return [];
            case "chain":
                IEnumerable<JsonNode> blocks = _chain.OrderBy(one => one.Token).Select(one => one.Block.DeepClone());
                return new JsonObject { ["chain"] = new JsonArray([.. blocks]) };
            case "want":
                _pay = happened["pay"];
                send = ToAll("request", _mutex.Request([]), null);
                break;
            case "request":
                Token token = Hear(happened);
                send = _mutex.OnRequest(token, []) ? [Message(from, "reply", token, null)] : [];
                break;
            case "reply":
                Hear(happened);
                break;
            case "release":
                Token over = Hear(happened);
                _mutex.OnRelease(over);
                Keep(over, happened["block"]);
                break;
            case "leave":
                Token own = _mutex.Own!.Value;
                _mutex.Release();
                JsonArray? block = _pay is null ? null : new JsonArray(
                    own.Clock, own.Client, (int)_pay["to"]!, (int)_pay["amount"]!, (string)happened["status"]!);
                Keep(own, block);
                return new JsonObject { ["send"] = new JsonArray(ToAll("release", own, block)) };
        }

        return new JsonObject { ["send"] = new JsonArray(send), ["enter"] = _mutex.IsGranted };
    }

    private Token Hear(JsonNode message)
    {
        _mutex.Hear((int)message["from"]!, (long)message["clock"]!);
        return new Token((long)message["token"]![0]!, (int)message["token"]![1]!);
    }

    private void Keep(Token token, JsonNode? block)
    {
        if (block is not null)
        {
            _chain.Add((token, block.DeepClone()));
        }
    }

    private JsonObject[] ToAll(string kind, Token about, JsonNode? block) =>
        [.. _mutex.Others.Select(to => Message(to, kind, about, block))];

    private JsonObject Message(int to, string kind, Token about, JsonNode? block) => new()
    {
        ["to"] = to,
        ["kind"] = kind,
        ["clock"] = _mutex.Clock.Time,
        ["token"] = new JsonArray(about.Clock, about.Client),
        ["block"] = block?.DeepClone(),
    };
}
