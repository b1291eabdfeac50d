using Blockchain.Core.Bytes;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.WebUi.Processes;
using Microsoft.AspNetCore.Http;

namespace Blockchain.WebUi;

/// <summary>What goes wrong between the pages and their server.</summary>
internal static class UiProblems
{
    /// <summary>The page for an exception; null for one that every server has.</summary>
    public static IResult? Of(Exception? fault) => fault switch
    {
        FormatFaultException or FormatException => Problems.BadRequest($"{fault.Message.TrimEnd('.')}."),
        ApiException refused => Problems.Of(
            refused.Status, refused.Type, refused.Title, refused.Detail ?? refused.Title),
        OwnProcessException refused => Problems.Of(
            StatusCodes.Status409Conflict, ProblemTypes.Prefix + "not-done", "The action failed", refused.Message),
        HttpRequestException => Problems.Unavailable("the bank cannot be reached."),
        _ => null,
    };
}
