using System.Text.Json.Serialization.Metadata;
using Blockchain.Client.Backup;
using Blockchain.Client.Prompt;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Payments;
using WriteOutcome = Blockchain.Infrastructure.WriteOutcome;
using WriteOutcomes = Blockchain.Infrastructure.WriteOutcomes;

namespace Blockchain.Client.AccountPage;

/// <summary>Routes the account page's requests, in the program and in a browser tab alike.</summary>
public sealed class PageApi(MemberClient client)
{
    /// <summary>Every type that a response may hold.</summary>
    public static readonly IJsonTypeInfoResolver Json =
        JsonTypeInfoResolver.Combine(MemberJson.Default, AlgorithmJson.Default, PaymentJson.Default, WireJson.Default);

    private readonly AccountSetup _setup = new(client);
    private readonly AccountRoutes _account = new(client);
    private readonly StoppedRoutes _stopped = new(client);

    private string Data => client.Options.DataDirectory;

    /// <summary>The response to a request whose handler has thrown.</summary>
    public static ApiResponse Explain(Exception fault) => fault switch
    {
        NotOpenException => ApiResponse.Unavailable(fault.Message),
        OperationCanceledException => ApiResponse.Unavailable("the request timed out. Try again later."),
        FormatException or InvalidDataException => ApiResponse.BadRequest(fault.Message),
        WrongKeyException or CliException or StoreFaultException or IntegrityException or IOException
            or UnauthorizedAccessException or FormatFaultException or ApiException =>
            ApiResponse.Problem(422, "refused", "The request was refused", Failures.Explain(fault).Line)
                .With((fault as CliException)?.Summary, (fault as CliException)?.Advice),
        HttpRequestException => ApiResponse.Unavailable(fault.Message),
        _ => ApiResponse.Problem(500, "defect", "Internal error", Failures.Explain(fault).Line),
    };

    /// <summary>Checks the optional header <c>Expected-Account: LEDGER/NAME</c>, because another tab can switch
    /// accounts at any time.</summary>
    /// <returns>Null to go ahead; otherwise the response.</returns>
    public static async Task<ApiResponse?> CheckAccountAsync(ApiRequest request, RunningClient host)
    {
        const string Header = "Expected-Account";
        if (!request.Headers.Any(each => each.Key.Equals(Header, StringComparison.OrdinalIgnoreCase))
            || (await host.Application.Accounts.OverviewAsync() is { } open
                && request.Header(Header) == $"{open.Ledger}/{open.Owner.Name}"))
        {
            return null;
        }

        return ApiResponse.Problem(
            412, "other-account", "Another account is open",
            "the account that this was meant for is not open, so nothing was done.");
    }

    /// <summary>Handles a request in a tab, which has no web server to render errors and add their outcome.</summary>
    public async Task<ApiResponse> AnswerAsync(string method, string path, ApiRequest request)
    {
        ApiResponse response;
        WriteOutcome outcome = WriteOutcome.Unknown;
        try
        {
            response = await HandleAsync(method, path, request) ?? ApiResponse.NotFound($"{path} was not found.");
            outcome = WriteOutcomes.OfResponse(response.Status, (response.Body as ProblemDto)?.Type, null);
        }
        catch (Exception fault)
        {
            response = Explain(fault);
        }

        return method == "POST" ? response.WithOutcome(outcome) : response;
    }

    /// <returns>Null if there is no such route.</returns>
    public async Task<ApiResponse?> HandleAsync(string method, string path, ApiRequest request) => (method, path) switch
    {
        ("GET", "/page/state") => ApiResponse.Ok(await client.ReadAsync(
            request.Parameter<bool>("hidden") != true, request.Parameter<bool>("local") == true, request.Aborted)),
        ("POST", "/page/invitation") =>
            ApiResponse.Ok(await _setup.InspectAsync((await ReadSetupAsync(request)).Invitation)),
        ("POST", "/page/claim") => ApiResponse.Ok(await ClaimAsync(await ReadSetupAsync(request))),
        ("POST", "/page/join") => await DoneAsync(_setup.JoinAsync(await ReadSetupAsync(request))),
        ("POST", "/page/recover") => await DoneAsync(_setup.RecoverAsync(await ReadSetupAsync(request))),
        ("POST", "/page/recovery") => await DoneAsync(client.CheckRecoveryAsync()),
        ("POST", "/page/restore") =>
            await DoneAsync(_setup.RestoreAsync(await request.ReadBytesAsync(ClientBackupZip.MaxBytes))),
        ("POST", "/page/restore-text") =>
            await DoneAsync(_setup.RestoreAsync(await request.ReadAsync(MemberJson.Default.TextRequest))),
        ("POST", "/page/device") =>
            ApiResponse.Ok(await _setup.InspectAsync(await request.ReadAsync(MemberJson.Default.TextRequest))),
        ("POST", "/page/repair") =>
            ApiResponse.Ok(await _setup.RepairAsync(await request.ReadAsync(MemberJson.Default.RepairRequest))),
        ("GET", "/page/export") when (string?)request.Parameter("name") is { } name => await AccountExports.ReadAsync(
            Data, LocalAccounts.Resolve(Data, name), $"{request.Parameter("kind")}"),
        ("POST", "/page/open") => await DoneAsync(_setup.OpenAsync((await ReadSetupAsync(request)).Name)),
        ("POST", "/page/rejoin") =>
            ApiResponse.Ok(await _setup.RejoinAsync(await request.ReadAsync(MemberJson.Default.RejoinRequest))),
        ("POST", "/page/close") => await DoneAsync(client.SwitchAsync(() => Task.FromResult<(string, Uri?)?>(null))),
        _ => await _stopped.HandleAsync(method, path, request) ?? await HandleAsAccountAsync(method, path, request),
    };

    private static Task<SetupRequest> ReadSetupAsync(ApiRequest request) =>
        request.ReadAsync(MemberJson.Default.SetupRequest);

    private static async Task<ApiResponse> DoneAsync(Task work)
    {
        await work;
        return ApiResponse.Ok();
    }

    private Task<InvitationAnswer> ClaimAsync(SetupRequest request) =>
        _setup.ClaimAsync(request.Invitation, accept: true, request.IsSuccessor);

    private async Task<ApiResponse?> HandleAsAccountAsync(string method, string path, ApiRequest request)
    {
        if (_account.Find(method, path) is not { } handle)
        {
            return null;
        }

        RunningClient host = client.Host;
        return await CheckAccountAsync(request, host) ?? await handle(request, host);
    }
}
