using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Messages;

/// <summary>Parts that stand in messages of more than one kind. Every count is checked before memory is taken for
/// it.</summary>
internal static class MessageFields
{
    private const int MinMemberBytes = 4 + 2;

    private delegate T ReadItem<T>(ref CanonicalReader reader);

    public static void WriteToken(CanonicalWriter writer, Token token)
    {
        writer.U64(token.Clock);
        writer.U32(token.Client);
    }

    public static Token ReadToken(ref CanonicalReader reader) => new(reader.U64(), reader.U32());

    public static void WriteOutcomes(CanonicalWriter writer, IReadOnlyList<Outcome> outcomes)
    {
        Invariant.Holds(outcomes.Count is > 0 and <= Limits.RequestTransfers, "a request has 1 to 8,190 outcomes");
        writer.U16((ushort)outcomes.Count);
        foreach (Outcome outcome in outcomes)
        {
            writer.U8((byte)outcome);
        }
    }

    public static IReadOnlyList<Outcome> ReadOutcomes(ref CanonicalReader reader)
    {
        int count = reader.U16();
        if (count is 0 or > Limits.RequestTransfers || count > reader.Remaining)
        {
            throw new FormatFaultException(
                $"a request says it has {count} outcomes; 1 to {Limits.RequestTransfers} are allowed, and all must be "
                    + "present");
        }

        Outcome[] outcomes = new Outcome[count];
        for (int i = 0; i < count; i++)
        {
            outcomes[i] = Outcomes.Read(ref reader);
        }

        return outcomes;
    }

    public static void WriteBookingTime(CanonicalWriter writer, long? bookedMs)
    {
        if (bookedMs is { } time)
        {
            writer.U64(time);
        }
    }

    public static void WriteFlag(CanonicalWriter writer, bool flag) => writer.U8(flag ? (byte)1 : (byte)0);

    public static bool ReadFlag(ref CanonicalReader reader) => reader.U8() switch
    {
        0 => false,
        1 => true,
        var other => throw new FormatFaultException($"a flag is {other}; 0 and 1 are allowed"),
    };

    public static void WriteView(CanonicalWriter writer, ViewInfo view)
    {
        Invariant.Holds(view.Members.Count <= Limits.Members, "a view has at most 256 members");
        writer.U32(view.Epoch);
        writer.U64(view.Index);
        writer.Hash(view.Hash);
        writer.U64(view.Clock);
        writer.U16((ushort)view.Members.Count);
        foreach (MemberInfo member in view.Members)
        {
            writer.U32(member.Id);
            writer.Text(member.Endpoint);
        }
    }

    public static ViewInfo ReadView(ref CanonicalReader reader)
    {
        int epoch = reader.U32();
        long index = reader.U64();
        Hash hash = reader.Hash();
        long clock = reader.U64();
        int count = reader.U16();
        if (count > Limits.Members || count * MinMemberBytes > reader.Remaining)
        {
            throw new FormatFaultException(
                $"a view says it has {count} members; up to {Limits.Members} are allowed, and all must be present");
        }

        MemberInfo[] members = new MemberInfo[count];
        for (int i = 0; i < count; i++)
        {
            members[i] = new MemberInfo(reader.U32(), reader.Text(Limits.EndpointCharacters));
            if (members[i].Id <= (i == 0 ? Limits.Bank : members[i - 1].Id))
            {
                throw new FormatFaultException("the member ids of a view must be positive and ascending");
            }
        }

        return new ViewInfo(epoch, index, hash, clock, members);
    }

    public static void WriteAccounts(CanonicalWriter writer, IReadOnlyList<int> accounts) =>
        WriteList(writer, accounts, static (to, account) => to.U32(account));

    public static List<int> ReadAccounts(ref CanonicalReader reader, int limit) =>
        ReadList(ref reader, limit, static (ref at) => at.U32());

    public static void WriteIgnored(CanonicalWriter writer, IReadOnlyList<IgnoredPeer> peers) =>
        WriteList(writer, peers, static (to, peer) => peer.Write(to));

    public static List<IgnoredPeer> ReadIgnored(ref CanonicalReader reader)
    {
        List<IgnoredPeer> peers = ReadList(ref reader, Limits.Members, IgnoredPeer.Read);
        if (peers is [])
        {
            throw new FormatFaultException("the list of ignored members is empty");
        }

        return peers;
    }

    public static void WriteBlocks(CanonicalWriter writer, IReadOnlyList<Block> blocks) =>
        WriteList(writer, blocks, static (to, block) => to.Prefixed(block.Canonical.Span));

    public static List<Block> ReadBlocks(ref CanonicalReader reader, int limit) =>
        ReadList(ref reader, limit, static (ref at) => Block.Decode(at.Prefixed()));

    private static void WriteList<T>(CanonicalWriter writer, IReadOnlyList<T> items, Action<CanonicalWriter, T> write)
    {
        writer.U16(checked((ushort)items.Count));
        foreach (T item in items)
        {
            write(writer, item);
        }
    }

    private static List<T> ReadList<T>(ref CanonicalReader reader, int limit, ReadItem<T> read)
    {
        int count = reader.U16();
        List<T> items = count <= limit
            ? []
            : throw new FormatFaultException($"a list has {count} items; the limit is {limit}");
        while (items.Count < count)
        {
            items.Add(read(ref reader));
        }

        return items;
    }
}
