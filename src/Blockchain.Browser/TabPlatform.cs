using Blockchain.Client;
using Blockchain.Client.AccountPage;
using Blockchain.Client.Files;
using Blockchain.Client.Service;
using Blockchain.Core;
using Blockchain.Infrastructure.Files;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Blockchain.Browser;

/// <summary>Runs a client that has no endpoint, so the bank relays its messages.</summary>
/// <param name="bank">The address that the installed program uses.</param>
internal sealed class TabPlatform(Uri bank, IFolderStore store, Action? onCurrent = null) : IPagePlatform
{
    // A snapshot holds values as they lie in memory, so it fits only the code that wrote it: the same builds of Core,
    // Infrastructure and Client.
    private static readonly string BuildId = string.Join(
        ' ', ProgramVersion.Current.Release, typeof(ProgramVersion).Module.ModuleVersionId,
        typeof(IFolderStore).Module.ModuleVersionId, typeof(ClientFolder).Module.ModuleVersionId);

    public Uri Bank => bank;

    public async Task<RunningClient> StartAsync(ClientOptions options, CancellationToken cancel)
    {
        ClientFolder folder =
            ClientFolder.Open(options.DataDirectory, options.Name!, options.Bank?.ToString(), time: null, BuildId);
        return await RunningClient.StartAsync(folder, Build, BeginAsync, cancel);

        IHost Build()
        {
            HostApplicationBuilder builder = Microsoft.Extensions.Hosting.Host.CreateEmptyApplicationBuilder(null);
            builder.Services.AddSingleton(store).AddClientParts(options, folder, TimeProvider.System);
            builder.Services.AddHostedService<SnapshotService>();
            return builder.Build();
        }

        async Task<string> BeginAsync(IHost host)
        {
            host.Services.GetRequiredService<ClientService>().OnCurrent = onCurrent;
            await store.CommitAsync();
            await host.StartAsync(cancel);
            return string.Empty;
        }
    }

    // With this address, the account's backup also works in the program. The transport checks the pin.
    public string Readdress(string invitation) => invitation.Split('#', 2) is [_, { Length: > 0 } fragment]
        ? $"{bank.GetLeftPart(UriPartial.Authority)}/#{fragment}"
        : throw new FormatException("the invitation is incomplete. Copy the whole link");
}
