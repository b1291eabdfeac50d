using System.Text.Json;
using System.Text.Json.Serialization;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;
using Refit;

namespace Blockchain.Client.Hosting.Remote;

/// <summary>How a script reaches its running client. This is private to the program, not a public API.</summary>
internal interface ICommandApi : IDisposable
{
    /// <returns>One <see cref="CommandOutput"/> per line.</returns>
    [Post(CommandRequest.Route)]
    Task<HttpResponseMessage> RunAsync([Body] CommandRequest request, CancellationToken cancellationToken);
}

/// <param name="Source">One command, as it was written.</param>
/// <param name="Json">Whether the caller prints JSON rather than text.</param>
/// <param name="File">The list of a <c>pay</c> command. The running client never opens a caller's path.</param>
internal sealed record CommandRequest(
    string Source, bool Json, byte[]? File, [property: JsonPropertyName("warnings")] Attendance Attendance)
{
    public const string Route = "/commands";

    public bool IsScripted { get; init; }
}

/// <summary>A notice, or else the command's reply, which is last.</summary>
/// <param name="Outcome">What the command has written.</param>
internal sealed record CommandOutput(
    string? Notice = null, int Exit = 0, IReadOnlyList<string>? Lines = null, JsonElement? Answer = null,
    ProblemDto? Problem = null, string? Outcome = null);

/// <summary>Where a running client listens. It is valid only while that process holds the folder's lock.</summary>
/// <param name="Page">The URL of its account page, with the access key; null for none.</param>
public sealed record RunningAddress(int Version, int Process, string Address, string? Page = null)
{
    public const string FileName = "running.json";
    public const int CurrentVersion = 1;

    /// <summary>Publishes this process's addresses in a folder whose lock it holds.</summary>
    public static void Write(string folder, Uri address, Uri? page)
    {
        string path = Path.Combine(folder, FileName);
        RunningAddress running = new(CurrentVersion, Environment.ProcessId, address.ToString(), page?.ToString());
        try
        {
            using FileStream file = PrivateFile.Create(path);
            JsonSerializer.Serialize(file, running, CommandJson.Default.RunningAddress);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw StoreFaults.From(error, path);
        }
    }

    /// <returns>Null if no client is running in the folder.</returns>
    public static RunningAddress? Find(string folder)
    {
        try
        {
            RunningAddress? running = JsonSerializer.Deserialize(
                File.ReadAllBytes(Path.Combine(folder, FileName)), CommandJson.Default.RunningAddress);

            // After a crash another program may have the port, and it must not receive the token.
            return running is { Version: CurrentVersion } && FolderLock.IsHeldBy(folder, running.Process)
                ? running
                : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or JsonException)
        {
            return null;
        }
    }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(CommandRequest))]
[JsonSerializable(typeof(CommandOutput))]
[JsonSerializable(typeof(RunningAddress))]
internal sealed partial class CommandJson : JsonSerializerContext;
