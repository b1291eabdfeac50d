using System.Net;
using System.Text.Json;
using System.Threading.Channels;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Client.Application;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting.Web;
using Blockchain.Client.Prompt;
using Blockchain.Client.Service;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Routing;

namespace Blockchain.Client.Hosting.Remote;

/// <summary>Runs commands for scripts that the owner starts while this client holds the data folder.</summary>
public sealed class CommandServer(ClientApplication app, ClientFolder folder)
{
    private readonly Lock _gate = new();
    private readonly TaskCompletionSource _drained = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _active;
    private bool _isClosed;

    private string AddressFile => Path.Combine(folder.Path, RunningAddress.FileName);

    public void Map(IEndpointRouteBuilder routes) =>
        routes.MapPost(CommandRequest.Route, (Delegate)ServeAsync).RequireOwner().ExcludeFromDescription();

    /// <summary>Tells scripts where this client listens.</summary>
    /// <param name="page">The URL of its account page; null for none.</param>
    public void Publish(Uri address, Uri? page)
    {
        if (IPAddress.TryParse(address.Host, out IPAddress? ip) && ip.GetAddressBytes().All(part => part == 0))
        {
            address = new UriBuilder(address) { Host = ip.Equals(IPAddress.Any) ? "127.0.0.1" : "[::1]" }.Uri;
        }

        RunningAddress.Write(folder.Path, address.To(folder.Keys.PublicKey), page);
    }

    /// <summary>Accepts no more commands. The task completes when those in progress have finished.</summary>
    public Task CloseAsync()
    {
        lock (_gate)
        {
            if (!_isClosed)
            {
                _isClosed = true;
                Unpublish();
            }

            return _active == 0 ? Task.CompletedTask : _drained.Task;
        }
    }

    private void Unpublish()
    {
        try
        {
            FolderOwner.Delete(AddressFile);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The file means nothing once this process has released the lock.
        }
    }

    private async Task ServeAsync(HttpContext http)
    {
        bool isClosed;
        lock (_gate)
        {
            _active++;
            isClosed = _isClosed;
        }

        try
        {
            http.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize =
                2 * ListFile.MaxBytes;
            CommandRequest request = await JsonSerializer.DeserializeAsync(
                http.Request.Body, CommandJson.Default.CommandRequest, http.RequestAborted)
                ?? throw new JsonException();
            await (isClosed
                ? Problems.Of(StatusCodes.Status410Gone, ProblemTypes.Unavailable, "The client is stopping", "not run.")
                    .ExecuteAsync(http)
                : StreamAsync(request, http));
        }
        catch (JsonException)
        {
            await Problems.BadRequest("the body is not a command.").ExecuteAsync(http);
        }
        finally
        {
            lock (_gate)
            {
                if (--_active == 0 && _isClosed)
                {
                    _drained.TrySetResult();
                }
            }
        }
    }

    private async Task StreamAsync(CommandRequest request, HttpContext http)
    {
        http.Response.ContentType = "application/x-ndjson";
        Channel<string> notices = Channel.CreateUnbounded<string>();
        WriteAttempt attempt = new() { Advice = OrderAdvice.Single };
        using ScriptCall call = new();
        Task<Reply> running = RunAsync(request, attempt, call, notices.Writer, http.RequestAborted);
        await foreach (string notice in notices.Reader.ReadAllAsync(http.RequestAborted))
        {
            await WriteAsync(new CommandOutput(notice), http);
        }

        Reply reply = (await running).WithoutSecretsOf(request.Source);
        JsonElement? answer = request.Json
            ? JsonSerializer.SerializeToElement(reply.Json, reply.Json.GetType(), WireJson.Default)
            : null;
        CommandOutput output = new(
            null, reply.Exit, request.Json ? [] : reply.Lines, answer, reply.Json as ProblemDto,
            attempt.Outcome.Name());
        await WriteAsync(output, http);

        // Writing to a script that has gone does not fail.
        http.RequestAborted.ThrowIfCancellationRequested();
        reply.Outcomes.ToList().ForEach(app.Session.Reported);
    }

    private async Task<Reply> RunAsync(
        CommandRequest request, WriteAttempt attempt, ScriptCall call, ChannelWriter<string> notices,
        CancellationToken cancellation)
    {
        bool submits = false;
        try
        {
            if (CommandParser.Parse(request.Source) is not [{ Command: { } command }])
            {
                return Reply.Error(
                    ExitCode.Usage, "command", "the running client does not know this command. Restart it to upgrade.");
            }

            command = command is PayList pay ? pay with { Content = request.File ?? [] } : command;
            command = command with { Attendance = request.Attendance, IsScripted = request.IsScripted };
            submits = command.Requirement.Submits;
            CommandRunner runner = new(app, line => notices.TryWrite(line)) { Attempt = attempt, Call = call };
            return await runner.WaitForMembershipAsync(command, cancellation)
                ?? await runner.RunAsync(command, cancellation);
        }
        catch (OperationCanceledException)
        {
            Reply stopped = StopReason.Find(app.Session) ?? RemoteTarget.Interrupted;
            return submits ? Replies.WithOutcome(stopped, attempt) : stopped;
        }
        finally
        {
            notices.Complete();
        }
    }

    private static async Task WriteAsync(CommandOutput output, HttpContext http)
    {
        await JsonSerializer.SerializeAsync(
            http.Response.Body, output, CommandJson.Default.CommandOutput, http.RequestAborted);
        await http.Response.WriteAsync("\n", http.RequestAborted);
    }
}
