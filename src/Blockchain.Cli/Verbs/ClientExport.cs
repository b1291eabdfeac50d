using System.Text.Json;
using Blockchain.Bank.Web;
using Blockchain.Cli.Ledgers;
using Blockchain.Core.Bytes;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Cli.Verbs;

/// <summary><c>ui --export-client</c>: the browser client as a static site for one bank. The code is this program's own
/// copy. Only the address, pin and title come from the bank, which the group may not trust.</summary>
internal static class ClientExport
{
    private const int MaxConfigBytes = 16 << 10;
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);

    /// <param name="listener">The bank's web listener, optionally with an invitation's fragment.</param>
    public static async Task RunAsync(string folder, Uri listener, CancellationToken cancel)
    {
        string source = BrowserFiles.DefaultFolder;
        if (BrowserFiles.FaultOf(source) is { } fault)
        {
            throw new CliException(ExitCode.Failed, fault);
        }

        OutputFolder.ThrowIfTaken(folder);
        string origin = $"{listener.Scheme}://{listener.Authority}";
        ClientConfig config = await FetchAsync(new Uri(origin), cancel) ?? throw new CliException(
            ExitCode.Failed,
            $"{origin} is not a bank's web listener. Give --bank the URL at which browsers reach 'bank --web'.");
        if (Pin.Of(listener) is { } pin && config.Pin != $"{pin}")
        {
            throw new CliException(
                ExitCode.Failed, $"the invitation is for another bank than the one at {origin}. Ask for a new link.");
        }

        if (config.Title is { } title && WebTitle.FaultOf(title) is { } wrong)
        {
            throw new CliException(ExitCode.Failed, $"the bank at {origin} has an invalid --web-title: {wrong}");
        }

        // A site that was exported earlier already names the listener.
        config = config with { Api = config.Api ?? origin, IsClass = false };
        VersionedSite.Copy(source, folder, config.Title);
        FolderOwner.WriteText(
            Path.Join(folder, WebRoutes.Config), JsonSerializer.Serialize(config, WebJson.Default.ClientConfig));
        Console.Out.WriteLine($"Exported the browser client to {folder}");
        Console.Out.WriteLine("Serve it at the root of a site of its own, and start the bank with --web-origin SITE.");
        if (config.Api.StartsWith("http:", StringComparison.Ordinal))
        {
            Console.Error.WriteLine("warning: the bank's URL is plain HTTP, which browsers block on an HTTPS site.");
        }
    }

    private static async Task<ClientConfig?> FetchAsync(Uri origin, CancellationToken cancel)
    {
        using HttpClient http = new(new DirectHandler(origin)) { MaxResponseContentBufferSize = MaxConfigBytes };
        http.Timeout = Timeout;
        try
        {
            using HttpResponseMessage answer = await http.GetAsync(new Uri(origin, WebRoutes.Config), cancel);
            ClientConfig? config = JsonSerializer.Deserialize(
                await answer.Content.ReadAsByteArrayAsync(cancel), WebJson.Default.ClientConfig);
            return Hash.TryParse(config?.Pin, out _) ? config : null;
        }
        catch (JsonException)
        {
            return null;
        }
        catch (WrongKeyException untrusted)
        {
            throw new CliException(
                ExitCode.Unreachable,
                $"{origin.Authority} has no certificate that this machine trusts. Give --bank the link for browsers, "
                    + "not the invitation for the program.",
                untrusted);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw new TimeoutException($"{origin.Authority} did not answer within {Timeout.TotalSeconds} s.");
        }
    }
}
