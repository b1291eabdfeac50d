using System.Buffers.Binary;
using System.Buffers.Text;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Blockchain.Tests.Format;

/// <summary>
/// A verifier of ledgers written from FORMAT.md alone, with no code of the product: what it accepts, the product must
/// accept, and the other way round.
/// </summary>
internal sealed class IndependentLedger
{
    private readonly Dictionary<int, byte[]> _keys = [];
    private readonly Dictionary<int, long> _importableAt = [];
    private readonly HashSet<string> _names = [];
    private readonly IndependentBooks _books = new();
    private readonly List<IndependentBooks.Row> _rows = [];
    private readonly HashSet<string> _ids = [];
    private readonly List<byte[]> _request = [];
    private readonly List<string> _hashes = [];
    private (long Clock, int Client, int Seq) _last;
    private byte[] _signature = [];
    private long _transfers;
    private long _format;
    private long _time;
    private int _epoch;
    private int[] _members = [];
    private byte[] _bankKey = [];
    private string _ledgerId = "";
    private byte[] _block = [];
    private int _at;

    public string Previous { get; private set; } = Sha256("");

    public Dictionary<int, long> Balances => _books.Balances;

    public long Count { get; private set; }

    public int Signed { get; private set; }

    public static string Sha256(string hex) =>
        Convert.ToHexStringLower(SHA256.HashData(Convert.FromHexString(hex)));

    /// <summary>Applies "Authenticated blocks" to an export.</summary>
    /// <param name="checkpoint">Empty for none.</param>
    /// <param name="bankKey">The expected hash of the bank's key; null for any.</param>
    /// <returns>The number of blocks that count, and the sum of the balances after them.</returns>
    public static (long Count, long Total) VerifyExport(byte[][] blocks, byte[] checkpoint, string? bankKey)
    {
        IndependentLedger ledger = Replay(blocks);
        byte[] keyInfo =
            [.. Convert.FromHexString("3059301306072A8648CE3D020106082A8648CE3D030107034200"), .. ledger._bankKey];
        Require(bankKey is null || bankKey == Base64Url.EncodeToString(SHA256.HashData(keyInfo)), "another bank");
        Require(bankKey is null || checkpoint.Length > 0, "no checkpoint");
        int count = checkpoint.Length > 0 ? (int)ledger.CheckCheckpoint(checkpoint) + 1 : blocks.Length;

        // Back to a VIEW (2), or to a TRANSFER (3) whose token the next block does not share.
        while (blocks[count - 1] is var last && last[1] != 2
            && (last[1] != 3 || (count < blocks.Length && blocks[count].AsSpan(6).StartsWith(last.AsSpan(6, 12)))))
        {
            count--;
        }

        ledger = count < blocks.Length ? Replay(blocks[..count]) : ledger;
        return (ledger.Count, ledger.Balances.Values.Sum());
    }

    public void Add(byte[] block)
    {
        (_block, _at) = (block, 0);
        long format = Number(1);
        long kind = Number(1);
        long epoch = Number(4);
        (long Clock, int Client, int Seq) key = (Number(8), (int)Number(4), (int)Number(2));
        Require(Count == 0 ? kind == 2 : key.CompareTo(_last) > 0, "order");
        if (_format == 1 && _request.Count > 0 && (key.Clock, key.Client) != (_last.Clock, _last.Client))
        {
            CheckRequest();
        }

        Require(_request.Count == 0 || (key.Clock, key.Client) == (_last.Clock, _last.Client), "unfinished request");
        Require(format is >= 1 and <= 5 && (format == _format || (format > _format && key.Client == 0)), "format");
        _format = format;
        if (kind != 3 || format >= 3)
        {
            long time = Number(8);
            Require(format < 3 || (_request.Count > 0 ? time == _time : time >= _time), "time");
            _time = Math.Max(_time, time);
        }

        switch (kind)
        {
            case 1:
                Open(epoch, key.Client);
                _importableAt[Balances.Count] = key.Clock;
                break;
            case 2:
                View(epoch, key.Client);
                break;
            case 3:
                Pay(epoch, key);
                break;
            case 4 when format >= 2:
                ChangeKey(epoch, key.Client);
                break;
            case 5 or 6 or 7 when format >= 3:
            case 8 when format >= 4:
                Order(kind, epoch, key.Client);
                break;
            case 9 when format >= 4:
                Import(epoch, key);
                break;
            default:
                throw new InvalidDataException("kind");
        }

        Require(_at == block.Length, "length");
        Previous = Sha256(Previous + Convert.ToHexString(block));
        _ledgerId = Count == 0 ? Previous : _ledgerId;
        _hashes.Add(Previous);
        _last = key;
        Count++;
        if (_request.Count > 0 && _request.Count == _transfers)
        {
            CheckRequest();
        }
    }

    /// <summary>Checks that nothing is missing at the end.</summary>
    public void Finish()
    {
        if (_format == 1 && _request.Count > 0)
        {
            CheckRequest();
        }

        Require(_request.Count == 0, "unfinished request");
    }

    /// <returns>The index of the last block that it covers.</returns>
    public long CheckCheckpoint(byte[] checkpoint)
    {
        (_block, _at) = (checkpoint, 0);
        long index = Number(8);
        string hash = Convert.ToHexStringLower(Take(32));
        Require(index < Count && hash == _hashes[(int)index], "checkpoint");
        byte[] signed =
        [
            .. Encoding.ASCII.GetBytes("blockchain/checkpoint/1"), .. Convert.FromHexString(_ledgerId),
            .. Bytes(8, index), .. Convert.FromHexString(hash),
        ];
        Require(Verifies(_bankKey, signed, Take(64)) && _at == checkpoint.Length, "checkpoint signature");
        return index;
    }

    private static IndependentLedger Replay(byte[][] blocks)
    {
        IndependentLedger ledger = new();
        Array.ForEach(blocks, ledger.Add);
        ledger.Finish();
        return ledger;
    }

    private void CheckRequest()
    {
        byte[] signed =
        [
            .. Encoding.ASCII.GetBytes($"blockchain/request/{Math.Min(_format, 2)}"),
            .. Convert.FromHexString(_ledgerId),
            .. Bytes(4, _epoch), .. Bytes(8, _last.Clock), .. Bytes(4, _last.Client), .. Bytes(2, _request.Count),
            .. _request.SelectMany(transfer => _format == 1 ? transfer : SHA256.HashData(transfer)),
        ];
        Require(Verifies(_keys[_last.Client], signed, _signature), "signature");
        Require(_books.Apply(_rows, _format), "outcome");
        _rows.Clear();
        _request.Clear();
        Signed++;
    }

    private void ChangeKey(long epoch, int client)
    {
        int account = (int)Number(4);
        byte[] key = Take(65);
        byte[] signed =
        [
            .. Encoding.ASCII.GetBytes("blockchain/key/1"), .. Convert.FromHexString(_ledgerId), .. Bytes(4, account),
            .. key,
        ];
        Require(client == 0 && epoch == _epoch && key[0] == 4 && _books.Keys.Add(Convert.ToHexString(key)), "key");
        byte[] signature = Take(64);
        bool isRecovery = _format >= 4 && signature.All(each => each == 0);
        bool isApproved = _books.ChangeKey(account, Convert.ToHexString(key));
        Require(!isRecovery || isApproved, "approvals");
        Require(_keys.ContainsKey(account) && (isRecovery || Verifies(_keys[account], signed, signature)),
            "key signature");
        _keys[account] = key;
        _importableAt.Remove(account);
    }

    private void Import(long epoch, (long Clock, int Client, int Seq) key)
    {
        int start = _at;
        (int account, long debt, long limit) = ((int)Number(4), Number(8), Number(8));
        Fields(136);
        (string guardians, string allowance) = (Fields(135), Fields(134));
        byte[] signed = [.. "blockchain/import/1"u8, .. Convert.FromHexString(_ledgerId), .. _block[start.._at]];
        Require(key.Client == 0 && epoch == _epoch && _books.IsOpen(account), "import");
        Require(_importableAt.Remove(account, out long opened) && opened == key.Clock, "imported account");
        Require(Verifies(_keys[account], signed, Take(64)), "import signature");
        Require(_books.Import(account, debt, limit, guardians, allowance), "imported terms");
    }

    /// <summary>Reads the fields of the terms with this tag, and returns them in hexadecimal.</summary>
    private string Fields(long tag)
    {
        int start = _at;
        int[] widths = tag switch
        {
            130 => [16],
            131 => [16, 2],
            133 => [16, 4],
            134 or 140 or 141 => [4, 8],
            135 => [1, 1, .. Enumerable.Repeat(4, _block.ElementAtOrDefault(_at + 1))],
            137 => [4, 65],
            138 => [4, 16, 8],
            _ => [],
        };
        Require(widths.Length <= 2 + 16, "number of guardians");
        foreach (int width in widths)
        {
            long value = width <= 8 ? Number(width) : Take(width)[0];
            Require(width != 65 || value == 4, "key");
        }

        if (tag is 136 or 139)
        {
            Text(tag == 136 ? 70 : 64);
        }

        return Convert.ToHexString(_block[start.._at]);
    }

    private void Open(long epoch, int client)
    {
        long account = Number(4);
        string name = Text(32);
        long deposit = Number(8);
        byte[] key = Take(65);
        Require(client == 0 && epoch == _epoch && account == Balances.Count + 1, "open");
        Require(_names.Add(name.ToUpperInvariant()) && deposit <= 1_000_000_000_000_000 && key[0] == 4, "open");
        Require(_books.Keys.Add(Convert.ToHexString(key)), "open");
        Require(_books.Open((int)account, deposit), "open");
        _keys.Add((int)account, key);
    }

    private void View(long epoch, int client)
    {
        byte[] bankKey = Take(65);
        int[] members = Enumerable.Range(0, (int)Number(2)).Select(_ => (int)Number(4)).ToArray();
        Require(client == 0 && epoch == _epoch + 1, "view");
        Require(Count == 0 || bankKey.SequenceEqual(_bankKey), "bank key");
        Require(bankKey[0] == 4 && members.All(Balances.ContainsKey), "members");
        Require(members.Order().Distinct().SequenceEqual(members), "members");
        (_epoch, _members, _bankKey) = ((int)epoch, members, bankKey);
    }

    private void Pay(long epoch, (long Clock, int Client, int Seq) key)
    {
        long outcome = Number(1);
        int start = _at;
        string id = Convert.ToHexString(Take(16));
        int from = (int)Number(4);
        int to = (int)Number(4);
        long amount = Number(8);
        Number(8);
        string memo = Text(70);
        int tag = _block.ElementAtOrDefault(_at);
        bool hasTerms = tag >= 129 && tag <= _format switch { 3 => 131, 4 => 138, 5 => 141, _ => 0 };
        string terms = hasTerms ? $"{Number(1):X2}{Fields(tag)}" : "";
        string name = _format == 1 ? "" : Text(64);
        byte[] transfer = _block[start.._at];
        IndependentBooks.Row row = new(id, from, to, amount, memo, terms, name, outcome);
        Require(epoch == _epoch && _members.Contains(key.Client) && _ids.Add(id), "transfer");
        Require(row.Signer == key.Client, "signer");
        Require(key.Seq == _request.Count, "place");
        if (key.Seq == 0)
        {
            _transfers = _format == 1 ? 8_190 : Number(2);
            _signature = Take(64);
        }

        _request.Add(transfer);
        Require(_request.Count <= _transfers && _transfers <= 8_190, "number of transfers");
        _rows.Add(row);
    }

    private void Order(long kind, long epoch, int client)
    {
        int account = (int)Number(4);
        Require(client == 0 && epoch == _epoch && _books.IsOpen(account), "order");
        if (kind is 5 or 8)
        {
            long amount = Number(8);
            string id = Convert.ToHexString(Take(16));
            Require(_ids.Add(id), "deposit id");
            Text(70);
            Require(_books.Deposit(account, amount, id, Text(64)), "deposit");
            Require(kind == 5 || DateOnly.TryParseExact(
                $"{Number(4):D8}", "yyyyMMdd", CultureInfo.InvariantCulture, DateTimeStyles.None, out _), "value date");
        }
        else
        {
            Require(kind == 6 ? _books.Limit(account, Number(8)) : _books.Close(account), "limit or closing");
        }

        byte[] signed = [.. "blockchain/order/1"u8, .. Convert.FromHexString(_ledgerId), .. _block[.._at]];
        Require(Verifies(_bankKey, signed, Take(64)), "order signature");
    }

    private static bool Verifies(byte[] key, byte[] signed, byte[] signature)
    {
        try
        {
            using ECDsa verifier = ECDsa.Create(new ECParameters
            {
                Curve = ECCurve.NamedCurves.nistP256,
                Q = new ECPoint { X = key[1..33], Y = key[33..] },
            });
            return verifier.VerifyData(signed, signature, HashAlgorithmName.SHA256);
        }
        catch (CryptographicException)
        {
            return false;
        }
    }

    private static byte[] Bytes(int width, long value)
    {
        byte[] eight = new byte[8];
        BinaryPrimitives.WriteInt64BigEndian(eight, value);
        return eight[^width..];
    }

    private long Number(int width)
    {
        long value = Take(width).Aggregate(0L, (sum, next) => (sum << 8) | next);
        Require(value >= 0 && (width != 4 || value <= int.MaxValue), "number");
        return value;
    }

    private string Text(int maxCharacters)
    {
        try
        {
            string text = new UTF8Encoding(false, true).GetString(Take((int)Number(2)));
            Require(text.EnumerateRunes().Count() <= maxCharacters, "text");
            return text;
        }
        catch (ArgumentException)
        {
            throw new InvalidDataException("text");
        }
    }

    private byte[] Take(int count)
    {
        Require(count <= _block.Length - _at, "length");
        _at += count;
        return _block[(_at - count).._at];
    }

    private static void Require(bool holds, string what)
    {
        if (!holds)
        {
            throw new InvalidDataException(what);
        }
    }
}
