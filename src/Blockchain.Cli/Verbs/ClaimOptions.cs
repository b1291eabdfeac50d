using System.CommandLine;
using Blockchain.Cli.Demo;
using Blockchain.Cli.Ledgers;
using Blockchain.Client;
using Blockchain.Client.Application;
using Blockchain.Client.Service;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Cli.Verbs;

/// <summary><c>client --claim</c> and <c>client --manage</c>: what happens before a client starts with a personal
/// invitation.</summary>
internal sealed class ClaimOptions
{
    private readonly Setting<PersonalInvitation> _claim = new(
        "--claim", "Take over an imported account with its personal invitation, or a file that contains it.",
        "INVITATION", null, Texts.Personal);

    private readonly Setting<PersonalInvitation> _manage = new(
        "--manage", "For the treasurer: run as the imported account of this invitation, without claiming it.", "FILE",
        null, Texts.Personal);

    private readonly Option<bool> _yes = new("--yes") { Description = "With --claim: accept the terms shown." };

    private readonly Option<bool> _successor = new("--successor")
    {
        Description = "With --claim or --manage: the new ledger replaces this account's old one, whose chain is kept.",
    };

    public IReadOnlyList<Symbol> Symbols => [_claim.Option, _manage.Option, _yes, _successor];

    public bool IsClaim(ParseResult parsed) => parsed.GetResult(_claim.Option) is { Implicit: false };

    /// <summary>Reads the options; null if neither is given.</summary>
    public Request? Read(SettingsReader reader, ClientOptions options)
    {
        (PersonalInvitation? claim, PersonalInvitation? manage) = (reader.Read(_claim), reader.Read(_manage));
        if (claim is not null && manage is not null)
        {
            reader.Fault("--claim and --manage cannot be used together.");
        }

        if (!reader.IsGiven(_claim) && reader.Read(_yes))
        {
            reader.Fault("--yes is for --claim. Give a command's own --yes inside -c.");
        }

        if (!reader.IsGiven(_claim) && !reader.IsGiven(_manage) && reader.Read(_successor))
        {
            reader.Fault("--successor is for --claim and --manage.");
        }

        if ((claim ?? manage) is not { } invitation)
        {
            return null;
        }

        if (options.Name?.Equals(invitation.Name, StringComparison.OrdinalIgnoreCase) == false)
        {
            reader.Fault($"--name is {options.Name}, but the invitation is for {invitation.Name}. Omit --name.");
        }

        return new Request(invitation, IsClaim: claim is not null, reader.Read(_yes), reader.Read(_successor));
    }

    /// <summary>Claims the account, or prepares to manage it.</summary>
    /// <returns>The client to run. Without a person or commands it only shows the balance, which also gives it a copy
    /// of the chain with the claim in it.</returns>
    public static async Task<(ClientOptions, ClientManner)> RunAsync(
        Request request, ClientOptions options, ClientManner manner, WriteAttempt attempt, CancellationToken cancel)
    {
        DownloadProgress.ShowForAccount();
        using AccountClaim claim = new(request.Invitation, options.DataDirectory, options.Bank) { Attempt = attempt };
        options = options with { Name = request.Invitation.Name };
        if (!request.IsClaim)
        {
            if (request.IsSuccessor && claim.IsFolderTaken)
            {
                Show(Console.Error, (await claim.InspectAsync(cancel))?.Succession);
                claim.RetireEarlier();
            }

            await claim.ManageAsync(cancel);
            return (options, manner);
        }

        if (await claim.InspectAsync(cancel) is { } terms)
        {
            // Standard output belongs to the results of a script's commands.
            TextWriter output = manner.IsAttended ? Console.Out : Console.Error;
            Show(output, terms);
            Show(output, terms.Succession);
            await RequireConsentAsync(request, claim, output, cancel);
            ClaimTerms claimed = await claim.AcceptAsync(cancel);
            if (!Describe(claimed).SequenceEqual(Describe(terms))
                || claimed.Risk.Describe().Except(terms.Risk.Describe()).Any())
            {
                output.WriteLine("warning: the account changed while you were claiming it. It now has:");
                Show(output, claimed);
            }

            output.WriteLine(Invocation.Here(
                $"{options.Name} is now yours. Next time, run: blockchain client --name {options.Name} --follow"));
        }

        bool hasNoInput = manner is { IsAttended: false, Stay: false, Commands: null };
        return (options, hasNoInput ? manner with { Commands = "balance" } : manner);
    }

    private static void Show(TextWriter output, ClaimTerms terms)
    {
        foreach (string line in Describe(terms))
        {
            output.WriteLine(line);
        }

        foreach (string warning in terms.Risk.Describe())
        {
            output.WriteParagraph($"warning: {warning} The command 'guardians' changes them.");
        }
    }

    private static void Show(TextWriter output, SuccessionNotice? notice)
    {
        if (notice is null)
        {
            return;
        }

        output.WriteLine();
        output.WriteLine("This machine has an account of the same name in another ledger.");
        output.WriteLine($"old closing balance  {notice.ClosingBalance ?? "unknown"}");
        output.WriteLine($"new opening balance  {notice.OpeningBalance}");
        output.WriteParagraph((notice.Agrees ? null : "warning: ") + string.Join(' ', notice.Remarks));
        output.WriteLine("These do not carry over:");
        foreach (string lost in notice.Lost)
        {
            output.WriteParagraph($"- {lost}");
        }

        if (notice.MovesTo is { } folder)
        {
            output.WriteLine($"The old account and its chain will be kept in {folder}");
        }
    }

    private static string[] Describe(ClaimTerms terms) =>
    [
        $"account    {NameOf(terms.Owner)}",
        $"balance    {terms.Balance}{(terms.Balance.Minor < 0 ? ", which you owe" : "")}",
        $"limit      {terms.CreditLimit}",
        terms.Threshold == 0
            ? "guardians  none"
            : $"guardians  any {terms.Threshold} of {string.Join(", ", terms.Guardians.Select(NameOf))} can replace "
                + "your key or correct a deposit",
        .. terms.Allowances.Select(each => $"allowance  {NameOf(each.Collector)} may collect up to {each.Remaining}")
            .DefaultIfEmpty("allowance  none"),
    ];

    private static string NameOf(Party party) =>
        party.DisplayName.Length == 0 ? party.Name : $"{party.Name} ({Core.Protocol.Wording.Plain(party.DisplayName)})";

    private static async Task RequireConsentAsync(
        Request request, AccountClaim claim, TextWriter output, CancellationToken cancel)
    {
        // --yes accepts the terms, but does not agree to replace an account.
        if (!request.IsSuccessor && (request.Yes || Console.IsInputRedirected))
        {
            claim.RequireFolder();
        }

        bool replaces = claim.IsFolderTaken;
        if (replaces && !request.IsSuccessor)
        {
            output.WriteLine("If this is another group, answer no and choose another folder with --data.");
            await AskAsync("Has your treasurer confirmed that this ledger replaces the old one?", output, cancel);
        }

        if (!request.Yes)
        {
            await AskAsync("Claim this account on these terms?", output, cancel);
        }

        if (replaces)
        {
            claim.RetireEarlier();
        }
    }

    private static async Task AskAsync(string question, TextWriter output, CancellationToken cancel)
    {
        if (Console.IsInputRedirected)
        {
            throw new CliException(ExitCode.Failed, "nothing was claimed. To accept these terms, add --yes.");
        }

        if (!await YesNo.AskAsync(question, output, cancel))
        {
            throw new CliException(ExitCode.Failed, "nothing was claimed. The invitation stays valid.");
        }
    }

    /// <param name="IsClaim">False for <c>--manage</c>.</param>
    /// <param name="Yes">Whether the terms are accepted in advance.</param>
    /// <param name="IsSuccessor">Whether an account of another ledger may be moved out of the way.</param>
    internal sealed record Request(PersonalInvitation Invitation, bool IsClaim, bool Yes, bool IsSuccessor);
}
