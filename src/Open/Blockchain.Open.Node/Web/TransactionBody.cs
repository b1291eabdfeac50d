using System.Globalization;
using System.Text.Json;
using Blockchain.Core.Bytes;
using Blockchain.Hosting.Http;
using Blockchain.Open.Core;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;

namespace Blockchain.Open.Node.Web;

/// <summary>
/// Reads a transaction that is handed in: its bytes as <c>{"hex"}</c>, or the members with which the node shows it.
/// What the node computes itself (ids, sizes, sums) may be there and is not looked at. A transaction without its
/// signatures is answered with the bytes to sign.
/// </summary>
/// <param name="network">Hash of the network's genesis block.</param>
internal sealed class TransactionBody(BlockHash network)
{
    // An exponent that an amount can need; digits are written out for it.
    private const int MostExponent = 40;
    private string? _unsigned;

    /// <summary>Reads it.</summary>
    /// <exception cref="NodeRequestException">It is none; the answer names the member that is wrong.</exception>
    public Transaction Read(JsonElement body)
    {
        Member root = new(body, string.Empty);
        if (root.Find("hex") is { } hex)
        {
            return ReadHex(hex);
        }

        (Transaction transaction, Func<byte[]> signed) = root["kind"].Text switch
        {
            "payment" => Of(ReadPayment(root), each => each.SignedBytes(network)),
            "ballot" => Of(ReadBallot(root), each => each.SignedBytes(network)),
            "record" => Of(ReadRecord(root), each => each.SignedBytes(network)),
            _ => throw root["kind"].Wrong("must be payment, ballot or record; submit other kinds as 'hex'"),
        };
        if (_unsigned is not null && TransactionForm.Check(transaction) == Refusal.None)
        {
            throw new NodeRequestException(Problems.BadRequest(
                $"'{_unsigned}' is missing. What the owner signs, in hexadecimal digits: "
                    + Convert.ToHexStringLower(signed())));
        }

        return transaction;
    }

    private static (Transaction Transaction, Func<byte[]> Signed) Of<T>(T transaction, Func<T, byte[]> signed)
        where T : Transaction => (transaction, () => signed(transaction));

    private static Transaction ReadHex(Member hex)
    {
        try
        {
            return Transaction.Decode(Convert.FromHexString(hex.Text));
        }
        catch (FormatException)
        {
            throw hex.Wrong("is not pairs of hexadecimal digits");
        }
        catch (FormatFaultException fault)
        {
            throw hex.Wrong($"is not a valid transaction: {fault.Message}");
        }
    }

    private Transaction.Payment ReadPayment(Member root)
    {
        TransactionInput[] inputs = root["inputs"].List(OpenLimits.Inputs, input => new TransactionInput(
            new OutPoint(
                input["txid"].Parse<TransactionId>(TransactionId.TryParse, "64 hexadecimal digits"),
                (int)input["output"].Number(int.MaxValue)),
            input["key"].Parse<Ed25519Key>(Ed25519Key.TryParse, "64 hexadecimal digits"),
            ReadSignature(input)));
        TransactionOutput[] outputs = root["outputs"].List(OpenLimits.Outputs, output => new TransactionOutput(
            output["address"].Address, output["value"].Coins));
        return new Transaction.Payment(inputs, outputs, root["fee"].Coins);
    }

    private Transaction.Ballot ReadBallot(Member root) => new(
        root["election"].Text, root["voter"].Text, root["choice"].Text, ReadSender(root), ReadSignature(root));

    private Transaction.Record ReadRecord(Member root) => new(
        (ulong)root["number"].Number(long.MaxValue), root["text"].Text, ReadSender(root), ReadSignature(root));

    private static Ed25519Key ReadSender(Member root) =>
        root["sender"].Parse<Ed25519Key>(Ed25519Key.TryParse, "64 hexadecimal digits");

    private Ed25519Signature ReadSignature(Member owner)
    {
        if (owner.Find("signature") is { } signature)
        {
            return signature.Parse<Ed25519Signature>(Ed25519Signature.TryParse, "128 hexadecimal digits");
        }

        _unsigned ??= owner.PathOf("signature");
        return default;
    }

    /// <summary>The same number, exactly, in the form that amounts are read in: Python writes 0.0000201 as
    /// 2.01e-05.</summary>
    private static string WithoutExponent(string number)
    {
        int end = number.AsSpan().IndexOfAny('e', 'E');
        if (end < 0 || !int.TryParse(
            number.AsSpan(end + 1), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out int exponent)
            || exponent is < -MostExponent or > MostExponent)
        {
            return number;
        }

        string sign = number[0] == '-' ? "-" : string.Empty;
        string[] parts = number[sign.Length..end].Split('.');
        string digits = string.Concat(parts);
        int point = parts[0].Length + exponent;
        digits = digits.PadLeft(digits.Length + Math.Max(0, 1 - point), '0');
        point = Math.Max(1, point);
        digits = digits.PadRight(point, '0');
        return $"{sign}{digits[..point]}.{digits[point..].TrimEnd('0').PadRight(1, '0')}";
    }

    private delegate bool TryParse<T>(ReadOnlySpan<char> text, out T value);

    /// <summary>A value, and the way to it, for whoever has to mend it.</summary>
    private readonly struct Member(JsonElement value, string path)
    {
        public Member this[string name] => Find(name)
            ?? throw new NodeRequestException(Problems.BadRequest($"'{PathOf(name)}' is missing."));

        public string Text
        {
            get
            {
                try
                {
                    return value.ValueKind == JsonValueKind.String ? value.GetString()! : throw Wrong(
                        "is not a string");
                }
                catch (InvalidOperationException)
                {
                    throw Wrong("contains an unpaired surrogate");
                }
            }
        }

        public Address Address
        {
            get
            {
                AddressFault fault = Address.Parse(Text, out Address address);
                return fault == AddressFault.None ? address : throw Wrong(
                    $"is not a valid address: {Address.Describe(fault)}");
            }
        }

        public Coins Coins
        {
            get
            {
                AmountFault fault = value.ValueKind == JsonValueKind.Number
                    ? Coins.Parse(WithoutExponent(value.GetRawText()), out Coins coins)
                    : throw Wrong("is not a number");
                return fault is AmountFault.None or AmountFault.NotPositive && value.GetRawText()[0] != '-'
                    ? coins
                    : throw Wrong($"cannot be: {Coins.Describe(fault)}");
            }
        }

        public Member? Find(string name) =>
            value.ValueKind != JsonValueKind.Object ? throw Wrong("is not an object")
            : value.TryGetProperty(name, out JsonElement found) && found.ValueKind != JsonValueKind.Null
                ? new Member(found, PathOf(name))
            : null;

        public long Number(long most) =>
            value.ValueKind == JsonValueKind.Number && value.TryGetInt64(out long number) && number >= 0
            && number <= most
                ? number
                : throw Wrong($"is not an integer from 0 to {most}");

        public T Parse<T>(TryParse<T> parse, string form) =>
            parse(Text, out T result) ? result : throw Wrong($"is not {form}");

        public T[] List<T>(int most, Func<Member, T> read)
        {
            if (value.ValueKind != JsonValueKind.Array || value.GetArrayLength() > most)
            {
                throw Wrong($"is not an array of at most {most} items");
            }

            string name = path;
            return [.. value.EnumerateArray().Select((each, i) => read(new Member(each, $"{name}[{i}]")))];
        }

        public NodeRequestException Wrong(string how) => new(Problems.BadRequest(
            path.Length == 0 ? $"the body {how}." : $"'{path}' {how}."));

        /// <summary>The way to a member of this value.</summary>
        public string PathOf(string name) => path.Length == 0 ? name : $"{path}.{name}";
    }
}
