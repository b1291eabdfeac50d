using System.Net;
using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;

namespace Blockchain.Bank.Web;

/// <summary>How clients come and go. Both prove that they hold the key before the loop hears of them.</summary>
internal static class MembershipEndpoints
{
    /// <summary>How long a join may take: a view must reach the disk, and a bank that started again first hears its
    /// members.</summary>
    private static readonly TimeSpan JoinPatience = TimeSpan.FromMilliseconds(HostTiming.JoinTimeoutMs);

    /// <summary>Adds the routes.</summary>
    public static void MapMembership(this IEndpointRouteBuilder app)
    {
        app.MapPost(BankRoutes.Join, JoinAsync).WithName("join")
            .WithSummary("Makes a client a participant in the next view.")
            .ProducesProblem(400).ProducesProblem(403).ProducesProblem(409).ProducesProblem(413).ProducesProblem(429)
            .ProducesProblem(503);
        app.MapPost(BankRoutes.Leave, LeaveAsync).WithName("leave")
            .WithSummary("Removes a client from the view.")
            .ProducesProblem(400).ProducesProblem(403).ProducesProblem(404).ProducesProblem(413).ProducesProblem(503);
    }

    private static async Task<Results<Ok<JoinAnswerDto>, ProblemHttpResult>> JoinAsync(
        JoinBody body, BankService service, Invitation invitation, UnknownKeyJoins unknown, HttpContext context,
        TimeProvider time, CancellationToken cancel)
    {
        JoinRequest request;
        Signature signature;
        try
        {
            request = body.ToRequest(out signature);
            JoinChecksum.Verify(body);
        }
        catch (FormatFaultException fault)
        {
            return Problems.BadRequest(fault.Message + ".");
        }

        await service.Begun.WaitAsync(cancel);
        if (FaultOf(body, request, signature, service) is { } refused)
        {
            return refused;
        }

        request = request with { Endpoint = LinkEndpoint.Reachable(request.Endpoint, context) };
        using CancellationTokenSource patience = new(JoinPatience, time);
        using CancellationTokenSource both = CancellationTokenSource.CreateLinkedTokenSource(cancel, patience.Token);
        IPAddress? caller = context.Connection.RemoteIpAddress;
        JoinResult? result;
        try
        {
            // Whoever reaches a bank without TLS is on its machine, and needs no invitation for play money.
            bool needsInvitation = context.UsesTls() || service.KeepsRealBooks;
            result = service.Knows(request.PublicKey)
                ? await service.JoinAsync(request, both.Token)
                : await unknown.JoinAsync(
                    request with { Endpoint = OwnAddress(request.Endpoint, caller) },
                    isInvited: !needsInvitation || invitation.Admits(PartyGuard.RightOf(context)), caller, both.Token);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            if (!await service.ReadAsync(static bank => bank.Phase == BankPhase.Serving, cancel))
            {
                throw;
            }

            // Waiting for a round is not an outage. The client asks again, and keeps its place.
            result = new JoinResult(null, JoinRefusal.Repeated);
        }

        if (result is null)
        {
            return BankProblems.TooManyAccounts(context.Response);
        }

        return result.Accepted is { } accepted
            ? TypedResults.Ok(JoinChecksum.AddTo(JoinAnswerDto.From(accepted)))
            : BankProblems.Refused(result.Refusal!.Value);
    }

    // Members dial the address that a join gives, so a stranger can give only its own.
    internal static string OwnAddress(string endpoint, IPAddress? caller) =>
        Uri.TryCreate(endpoint, UriKind.Absolute, out Uri? named) && caller is not null
            ? new UriBuilder(named.Scheme, Callers.Plain(caller).ToString(), named.Port).Uri
                .GetLeftPart(UriPartial.Authority)
            : string.Empty;

    private static ProblemHttpResult? FaultOf(
        JoinBody body, JoinRequest request, Signature signature, BankService service)
    {
        if (ProgramVersion.Current.FindMismatch(request.Version) is { } remedy)
        {
            string side = request.Version.Protocol < ProgramVersion.Current.Protocol ? "this client's" : "the bank's";
            return BankProblems.Refused(JoinRefusal.UpgradeRequired, $"{side} {remedy}. Nothing is lost.");
        }

        if (body.Ledger != service.LedgerId.ToString())
        {
            return BankProblems.Refused(JoinRefusal.OtherLedger);
        }

        if (!ClientName.IsValid(request.Name))
        {
            return BankProblems.Refused(JoinRefusal.InvalidName);
        }

        EcdsaP256 signatures = new();
        if (!signatures.IsValid(request.PublicKey))
        {
            return BankProblems.Refused(JoinRefusal.InvalidKey);
        }

        Hash join = JoinProof.Digest(service.LedgerId, request);
        bool isVersionSigned = Signature.TryParse(body.VersionSignature, out Signature second)
            && signatures.Verify(request.PublicKey, JoinProof.VersionDigest(join, body.Version!), second);
        return isVersionSigned && signatures.Verify(request.PublicKey, join, signature)
            ? null
            : BankProblems.BadSignature("the join is not signed with the key that it names.");
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> LeaveAsync(
        LeaveBody body, BankService service, CancellationToken cancel)
    {
        Signature signature;
        try
        {
            signature = body.ToSignature();
        }
        catch (FormatFaultException fault)
        {
            return Problems.BadRequest(fault.Message + ".");
        }

        if (service.FindKey(body.Client) is not { } key)
        {
            return BankProblems.NoSuchAccount(body.Client);
        }

        if (!new EcdsaP256().Verify(key, LeaveProof.Digest(service.LedgerId, body.Client, body.Epoch), signature))
        {
            return BankProblems.BadSignature("the leave is not signed with the client's key.");
        }

        // A leave of an earlier view must not take out the client that has joined again since.
        bool taken = await service.ReadAsync(bank => bank.Ledger.Epoch, cancel) != body.Epoch
            || service.TryReceive(new BankInput.Received(body.Client, new ToBank.Leave()));
        return taken
            ? TypedResults.NoContent()
            : Problems.Unavailable("the bank is stopping or overloaded. Try again later.");
    }
}
