using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Client.Files;

/// <summary>Which notices about unpaid collections the owner has dismissed. It also has the collections that were
/// forgiven before the chain recorded that, which a client submits when it can.</summary>
public sealed class OwedFile
{
    public const string Name = "owed.json";

    private const int Format = 1;

    private readonly string _path;
    private readonly Lock _gate = new();
    private volatile Document _stored;

    public OwedFile(string folder)
    {
        _path = Path.Combine(folder, Name);
        _stored = File.Exists(_path)
            ? VersionedJson.Parse(File.ReadAllText(_path), OwedFileJson.Default.Document, Format, _path)
            : new Document(Format, [], 0);
    }

    /// <summary>Notices about blocks before this index are no longer shown.</summary>
    public long DismissedBefore => _stored.DismissedBefore;

    /// <summary>The same for low allowances, whose notices can also be dismissed alone.</summary>
    public long AllowancesDismissedBefore => Math.Max(_stored.DismissedBefore, _stored.AllowancesDismissedBefore);

    public bool HasForgiven => !_stored.Forgiven.IsEmpty;

    public bool IsForgiven(string payer, string key) => _stored.Forgiven.Contains(new Row(payer, key));

    public void Dismiss(long before, bool keepsClaims) => Update(stored =>
        keepsClaims ? stored with { AllowancesDismissedBefore = before } : stored with { DismissedBefore = before });

    private void Update(Func<Document, Document> change)
    {
        lock (_gate)
        {
            Document next = change(_stored);
            byte[] bytes = JsonSerializer.SerializeToUtf8Bytes(next, OwedFileJson.Default.Document);
            DurableFile.Replace(_path, bytes, isPrivate: true);
            _stored = next;
        }
    }

    internal sealed record Row(string Payer, string Key);

    internal sealed record Document(
        int Version, ImmutableHashSet<Row> Forgiven, long DismissedBefore, long AllowancesDismissedBefore = 0);
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(OwedFile.Document))]
internal sealed partial class OwedFileJson : JsonSerializerContext;
