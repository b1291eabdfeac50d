using System.Diagnostics.CodeAnalysis;
using Blockchain.Core.Bytes;

namespace Blockchain.Infrastructure.Http;

/// <summary>Fields of JSON objects as values; a fault names the field.</summary>
public static class Parse
{
    public static FormatFaultException Fault(string field) =>
        new($"the field '{field}' is missing or invalid");

    public static int Number(int? value, string field) => value is >= 0 ? value.Value : throw Fault(field);

    public static long Range(long value, string field) => value >= 0 ? value : throw Fault(field);

    public static string Text([NotNull] string? value, int characters, string field) =>
        value is not null && Characters.AreWellFormed(value) && Characters.Count(value) <= characters
            ? value
            : throw Fault(field);

    public static Hash Hash(string? value, string field) =>
        Blockchain.Core.Bytes.Hash.TryParse(value, out Hash hash) ? hash : throw Fault(field);

    public static PublicKey Key(string? value, string field) =>
        PublicKey.TryParse(value, out PublicKey key) ? key : throw Fault(field);

    public static Signature Signature(string? value, string field) =>
        Blockchain.Core.Bytes.Signature.TryParse(value, out Signature signature) ? signature : throw Fault(field);
}
