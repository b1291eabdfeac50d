using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using Blockchain.Client.Application;
using Blockchain.Client.Hosting.Prompt;
using Blockchain.Client.Prompt;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;
using Refit;

namespace Blockchain.Client.Hosting.Remote;

/// <summary>The running client has gone, and certainly did not run the command.</summary>
public sealed class ClientGoneException() : Exception("the running client has stopped");

/// <summary>Sends each command of a script to the client that holds a data folder.</summary>
/// <param name="bank">The bank that the script names; null for the client's own.</param>
public sealed class RemoteTarget(string folder, Script script, bool json, RequestedBank? bank) : IScriptTarget
{
    public static readonly Reply Interrupted =
        Reply.Error(ExitCode.Unreachable, "unreachable", "the running client stopped before it answered.");

    private static readonly TimeSpan SilenceNotice = TimeSpan.FromSeconds(10);

    /// <summary>How many commands a running client has answered.</summary>
    public int Answered { get; private set; }

    /// <summary>The address of the running client; null if none is accepting commands.</summary>
    public Uri? Find() =>
        Uri.TryCreate(RunningAddress.Find(folder)?.Address, UriKind.Absolute, out Uri? address) ? address : null;

    /// <exception cref="ClientGoneException">The command was not run.</exception>
    public async Task<Reply> RunAsync(
        Command command, string source, WriteAttempt attempt, CancellationToken cancellation)
    {
        if (bank is not null && await bank.CheckAsync(command.Requirement.Needs, cancellation) is { } unreachable)
        {
            return Replies.Of(unreachable);
        }

        if (command is PayList or CollectOwed)
        {
            (attempt.IsList, attempt.Advice) = (true, OrderAdvice.List);
        }

        // Sending a read or a dry run must not count as a write.
        return await SendAsync(command, source, command.Requirement.Submits ? attempt : new(), cancellation);
    }

    public void Printed(Reply reply) => Answered++;

    public Task<string?> AwaitInputAsync(Task<string?> line, CancellationToken cancellation) => line;

    public Task FinishAsync(CancellationToken cancellation) => Task.CompletedTask;

    private async Task<Reply> SendAsync(
        Command command, string source, WriteAttempt attempt, CancellationToken cancellation)
    {
        PayList? pay = command as PayList;

        Uri address = Find() ?? throw new ClientGoneException();
        using DeferredBodyHandler handler = new(address, attempt.Begin);
        using ICommandApi api = Connect(address, handler);
        try
        {
            using HttpResponseMessage response = await AwaitResponseAsync(
                api.RunAsync(
                    new(source, json, pay?.Content, command.Attendance) { IsScripted = command.IsScripted },
                    cancellation));
            if (response.StatusCode != HttpStatusCode.OK)
            {
                attempt.End(WriteAttempt.OutcomeOf(await Rest.RefusedAsync(response)));
                if (response.StatusCode == HttpStatusCode.Gone && IsUnsent())
                {
                    throw new ClientGoneException();
                }

                string cause = $"the running client answered HTTP {(int)response.StatusCode}. See its log.";
                return Failed(Reply.Error(ExitCode.Failed, "refused", cause));
            }

            if (await ReadAsync(await response.Content.ReadAsStreamAsync(cancellation), cancellation) is not { } reply)
            {
                return Failed(Interrupted);
            }

            attempt.End(WriteOutcomes.Parse(reply.Outcome));
            return new Reply(reply.Exit, reply.Lines ?? [], (object?)reply.Problem ?? reply.Answer.GetValueOrDefault());
        }
        catch (Exception error) when (error is WrongKeyException or OperationCanceledException
            && IsUnsent() && !cancellation.IsCancellationRequested)
        {
            // The TLS handshake timed out, or another process has the address. Trying again would not help.
            return Reply.Error(
                ExitCode.Unreachable, "unreachable",
                $"the running client does not answer at {address.Authority}, so the command was not run.");
        }
        catch (Exception error) when (error is HttpRequestException or IOException or JsonException
            || (error is OperationCanceledException && !cancellation.IsCancellationRequested))
        {
            if (IsUnsent())
            {
                throw new ClientGoneException();
            }

            return Failed(Interrupted);
        }

        bool IsUnsent() => attempt.Outcome == WriteOutcome.NotApplied;

        Reply Failed(Reply error) => command.Requirement.Submits ? Replies.WithOutcome(error, attempt) : error;
    }

    private ICommandApi Connect(Uri address, HttpMessageHandler handler)
    {
        string token = File.ReadAllText(Path.Combine(folder, "token")).Trim();
        RefitSettings settings = RefitSettings.ForJsonContext(CommandJson.Default);
        settings.TransportExceptionFactory = static (_, error, _) => error;
        return RestService.ForGenerated<ICommandApi>(
            new HttpClient(handler)
            {
                BaseAddress = new Uri(address.GetLeftPart(UriPartial.Authority)),
                Timeout = Timeout.InfiniteTimeSpan,
                DefaultRequestHeaders = { Authorization = new AuthenticationHeaderValue("Bearer", token) },
            },
            settings);
    }

    private async Task<HttpResponseMessage> AwaitResponseAsync(Task<HttpResponseMessage> response)
    {
        await ((Task)response).WaitAsync(SilenceNotice).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!response.IsCompleted)
        {
            script.Notice($"waiting for the running client {Path.GetFileName(folder)}");
        }

        return await response;
    }

    private async Task<CommandOutput?> ReadAsync(Stream body, CancellationToken cancellation)
    {
        using StreamReader reader = new(body);
        while (await reader.ReadLineAsync(cancellation) is { } line
            && JsonSerializer.Deserialize(line, CommandJson.Default.CommandOutput) is { } output)
        {
            if (output.Notice is null)
            {
                // The response ends once the client has noted the result as reported. The next command relies on that.
                Task end = reader.ReadToEndAsync(cancellation);
                await end.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                return output;
            }

            script.Notice(output.Notice);
        }

        return null;
    }
}
