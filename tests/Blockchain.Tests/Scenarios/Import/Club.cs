using Blockchain.Bank.Contracts;
using Blockchain.Client;
using Blockchain.Client.Hosting;
using Blockchain.Client.Service;
using Blockchain.Core.Protocol.Client;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Import;

/// <summary>What a treasurer and the members do at a <see cref="Site"/>.</summary>
internal static class Club
{
    public const string Members = """
        name,display name,balance,limit,guardians,allowance
        club,Garden Club,500,,,
        maria,María García,-12.50,100,2 club bob,club 300
        bob,,20,,club,

        """;

    public static async Task<T> RunListAsync<T>(this Site site, string command, string csv, params string[] options)
    {
        await File.WriteAllTextAsync(site.PathOf("list.csv"), csv);
        return (T)(await site.AdminAsync([command, site.PathOf("list.csv"), .. options])).Json;
    }

    public static Task<ImportDto> ImportAsync(this Site site, string csv = Members, params string[] options) =>
        site.RunListAsync<ImportDto>("import", csv, options);

    public static string InvitationFile(this Site site, string name) => site.PathOf($"bank/invitations/{name}.txt");

    public static PersonalInvitation InvitationOf(this Site site, string name) =>
        Texts.Personal(site.InvitationFile(name));

    /// <returns>The terms after the claim; null if this data folder had the account already.</returns>
    public static async Task<ClaimTerms?> ClaimAsync(PersonalInvitation invitation, string data)
    {
        using AccountClaim claim = new(invitation, data);
        return await claim.InspectAsync(default) is null ? null : await claim.AcceptAsync(default);
    }

    public static async Task ManageAsync(PersonalInvitation invitation, string data)
    {
        using AccountClaim claim = new(invitation, data);
        await claim.ManageAsync(default);
    }

    /// <summary>Starts a client that has only its own folder, without the general invitation.</summary>
    public static Task<ClientHost> StartAsync(string name, string data) =>
        ClientHost.StartAsync(new ClientOptions { Name = name, DataDirectory = data }, null, default);

    public static async Task<ClientHost> JoinAsync(string name, string data)
    {
        ClientHost client = await StartAsync(name, data);
        await Client.SmallNetwork.UntilAsync(client, process => process.Phase == ClientPhase.Member);
        return client;
    }

    public static async Task<string[]> ManagedAsync(this Site site) =>
        [.. (await site.StatusAsync()).Accounts.Where(account => account.Managed).Select(account => account.Name)];
}
