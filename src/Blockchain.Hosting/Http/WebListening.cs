using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Blockchain.Hosting.Http;

/// <summary>How a host begins to listen, and says why it cannot.</summary>
public static class WebListening
{
    /// <summary>Has the application listen at an address that <see cref="FaultOf"/> found nothing wrong with: with TLS
    /// wherever other machines can reach it.</summary>
    /// <param name="tls">Whether to have TLS on this machine's own addresses, too.</param>
    public static void ListenAt(this WebApplication app, string listen, bool tls)
    {
        IPEndPoint endPoint = Parse(listen);
        bool isEncrypted = tls || !IPAddress.IsLoopback(endPoint.Address);
        app.Services.GetService<TlsPolicy>()?.IsRequired |= isEncrypted;
        app.Urls.Add($"{(isEncrypted ? Uri.UriSchemeHttps : Uri.UriSchemeHttp)}://{endPoint}");
    }

    /// <summary>Whether the server uses TLS, so that callers must authenticate. Once <see cref="ListenAt"/> has chosen
    /// TLS, nothing about a request can change the answer.</summary>
    public static bool UsesTls(this HttpContext context) =>
        context.Request.IsHttps || context.RequestServices.GetService<TlsPolicy>() is { IsRequired: true };

    /// <summary>The address as others are told it.</summary>
    /// <param name="host">The host to tell; null for that of the address or, when a server takes all, for one of this
    /// machine, if possible one that has a way to other networks.</param>
    public static Uri Advertise(Uri address, string? host) => new UriBuilder(address)
    {
        Host = host ?? (address.Host is "0.0.0.0" or "[::]" ? OwnAddress() : address.Host),
    }.Uri;

    /// <summary>Starts to serve where <see cref="ListenAt"/> said.</summary>
    /// <returns>The address with the port that was taken.</returns>
    /// <exception cref="ListenFaultException">The address cannot be listened on.</exception>
    public static Task<Uri> StartAsync(WebApplication app, CancellationToken cancel) =>
        StartAsync(app, new Uri(app.Urls.Single()).Authority, cancel);

    /// <summary>Starts to serve.</summary>
    /// <returns>The address with the port that was taken.</returns>
    /// <exception cref="ListenFaultException">The address cannot be listened on.</exception>
    public static Task<Uri> StartAsync(WebApplication app, string listen, CancellationToken cancel) =>
        StartAsync(app, listen, "--listen", cancel);

    /// <param name="option">The option that sets the address, for the error message.</param>
    public static async Task<Uri> StartAsync(
        WebApplication app, string listen, string option, CancellationToken cancel)
    {
        try
        {
            await app.StartAsync(cancel);
        }
        catch (Exception fault) when (fault is IOException or SocketException)
        {
            throw Explain(fault, fault.InnerException is AddressInUseException, listen, option);
        }

        IServerAddressesFeature addresses = app.Services.GetRequiredService<IServer>().Features
            .Get<IServerAddressesFeature>()!;
        return new Uri(addresses.Addresses.First());
    }

    private static string OwnAddress() => NetworkInterface.GetAllNetworkInterfaces()
        .Where(static card => card.OperationalStatus != OperationalStatus.Down)
        .Select(static card => card.GetIPProperties())
        .OrderByDescending(static card => card.GatewayAddresses.Count)
        .SelectMany(static card => card.UnicastAddresses)
        .Select(static own => own.Address)
        .FirstOrDefault(static own => own.AddressFamily == AddressFamily.InterNetwork && !IPAddress.IsLoopback(own))
        ?.ToString()
        ?? Dns.GetHostName();

    /// <summary>The exception that names cause and remedy.</summary>
    /// <param name="isInUse">Whether another process has the address.</param>
    public static ListenFaultException Explain(Exception fault, bool isInUse, string listen, string option) => new(
        isInUse
            ? $"{listen} {ListenFaultException.InUse} {option}."
            : $"cannot listen on {listen}: {fault.Message.TrimEnd('.')}. Choose another address with {option}.",
        fault);

    /// <summary>The address to listen on, when it is one. The name localhost stands for 127.0.0.1.</summary>
    public static bool TryParse(
        string listen, [System.Diagnostics.CodeAnalysis.NotNullWhen(true)] out IPEndPoint? endPoint)
    {
        const string LocalHost = "localhost:";
        string text = listen.StartsWith(LocalHost, StringComparison.OrdinalIgnoreCase)
            ? $"{IPAddress.Loopback}:{listen[LocalHost.Length..]}"
            : listen;
        int colon = text.LastIndexOf(':');
        return IPEndPoint.TryParse(text, out endPoint) && colon >= 0
            && ushort.TryParse(text[(colon + 1)..], System.Globalization.NumberStyles.None, null, out _);
    }

    /// <summary>An address that <see cref="FaultOf"/> found nothing wrong with.</summary>
    public static IPEndPoint Parse(string listen)
    {
        Invariant.Holds(TryParse(listen, out IPEndPoint? endPoint), "the options are checked");
        return endPoint;
    }

    /// <summary>What is wrong with an address to listen on; null when nothing is.</summary>
    /// <param name="allowRemote">Whether other machines may connect.</param>
    public static string? FaultOf(string listen, bool allowRemote)
    {
        if (!TryParse(listen, out IPEndPoint? endPoint))
        {
            return $"'{listen}' is not a valid address to listen on. Give an IP address and a port, such as "
                + "127.0.0.1:8000.";
        }

        return allowRemote || IPAddress.IsLoopback(endPoint.Address)
            ? null
            : $"{listen} can be reached from other machines. Allow that with --allow-remote, or use 127.0.0.1.";
    }
}
