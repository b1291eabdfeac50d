using Blockchain.Bank.Store;
using Blockchain.Client.Files;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Tests.Releases;

/// <summary>A format 1 ledger that ends with one request, in the data folder of a bank and its clients. The accounts
/// have names that only 0.1.0 allowed.</summary>
internal sealed class Format1Ledger
{
    public const int RequestStart = 5;
    public static readonly string[] Names = ["7", "all", OperatingSystem.IsWindows() ? "last" : "con"];
    private readonly string _data;

    public Format1Ledger(string data, int transfers)
    {
        _data = data;
        using KeyPair bank = MakeKey(Bank.Key);
        KeyPair[] keys = [.. Names.Select(name => MakeKey(Path.Combine(ClientFolder.PathOf(data, name), "key.pem")))];
        Add(new Block.View(1, new BlockKey(new Token(1, 0), 0), 0, [], bank.PublicKey) { Format = 1 });
        for (int i = 0; i < Names.Length; i++)
        {
            BlockKey key = new(new Token(2, 0), i);
            Add(new Block.Open(1, key, 0, i + 1, Names[i], new Money(10_000), keys[i].PublicKey) { Format = 1 });
        }

        Add(new Block.View(2, new BlockKey(new Token(3, 0), 0), 0, [1], bank.PublicKey) { Format = 1 });
        Transfer[] all = [.. Enumerable.Range(1, transfers)
            .Select(id => new Transfer(new TransferId((UInt128)id), 1, 2, new Money(1), "", 0))];
        SignedRequest request = new(2, new Token(9, 1), all, default) { Format = 1 };
        OwnerSignature owner = OwnerSignature.OfFormat1(keys[0].Sign(request.Digest(State.LedgerId)));
        for (int seq = 0; seq < transfers; seq++)
        {
            BlockKey key = new(request.Token, seq);
            Add(new Block.Payment(2, key, all[seq], Outcome.Success, seq == 0 ? owner : null) { Format = 1 });
        }

        Array.ForEach(keys, key => key.Dispose());
    }

    public List<Block> Blocks { get; } = [];

    public LedgerState State { get; } = new();

    public LedgerFolder Bank => new(Path.Combine(_data, "bank"));

    public string Client => ClientFolder.PathOf(_data, Names[0]);

    public void WriteBank(int count)
    {
        using SqliteLedgerStore store = SqliteLedgerStore.Open(Bank);
        store.Append(new LedgerBatch(0, Blocks[..count], [.. State.Hashes.Take(count)], null));
        store.Close();
    }

    public void WriteClient(int count)
    {
        using ChainFile chain = ChainFile.Open(ClientFolder.ChainPath(Client), null, out _);
        chain.Append(0, Blocks[..count], State.Hashes);
    }

    private static KeyPair MakeKey(string path)
    {
        KeyPair keys = KeyPair.Create();
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, keys.ExportPem());
        return keys;
    }

    private void Add(Block block)
    {
        State.TryAppend(block).Should().Be(LedgerFault.None);
        Blocks.Add(block);
    }
}
