using Blockchain.Client.Application;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;
using Blockchain.Payments;

namespace Blockchain.Client.Prompt;

/// <summary>Shows an account's mandate; null for the client's own.</summary>
internal sealed record ShowMandate(string? Account) : Command
{
    public override Requirement Requirement => Requirement.Read;

    internal override Task<Reply> RunAsync(CommandContext context) => MandateCommands.RunAsync(this, context.Op);
}

/// <summary>The grammar of the commands for dues and guardians, and the output of <c>mandate</c>.</summary>
internal static class MandateCommands
{
    private static readonly CommandSpec Collect = OrderSyntax.Spec(
        "collect", "NAME AMOUNT [MEMO]", "take money that NAME has allowed you", null,
        static given =>
            given.Values is [var payer, var amount, ..] ? MoneyOrder.Collection(payer.Text, amount.Text) : null,
        memoAt: 2, "name an account and an amount, or a file");

    public static readonly CommandSpec[] Specs =
    [
        OrderSyntax.Spec(
            "allow", "NAME AMOUNT", "let NAME collect up to AMOUNT in total",
            "It replaces what remains of an earlier allowance, and 0 revokes it.",
            static given =>
                given.Values is [var name, var amount] ? new SettingOrder.Allow(name.Text, amount.Text) : null),
        CommandSpec.WithOptions(
            Collect.Name, [], Collect.Arguments, Collect.Summary, Collect.Options, ReadCollection,
            "NAME need not be online. 'collect FILE.csv' takes a list with the columns from, amount, key and memo, and "
                + "the options of 'pay' except --atomic. It collects what it can, and ends with who still owes. "
                + "'collect --owed' retries those rows; see 'help owed'. A retry whose payer has sent money since it "
                + "failed is held; --allow-similar collects it anyway.") with
        {
            FileOptions = ListCommand.OptionsOf(isCollection: true).With(OwedCommand.Option),
        },
        OwedCommand.Spec,
        OrderSyntax.Spec(
            "guardians", "K NAME...|none", "let any K of these accounts recover yours",
            "They can approve a new key if you lose yours, or a correction of a deposit. K of them together can take "
                + "over the account, so choose people you trust.",
            static given => given.Values switch
            {
                [var word] when Is(word, "none") => new SettingOrder.Guardians("0", []),
                [var count, _, ..] =>
                    new SettingOrder.Guardians(count.Text, [.. given.Values.Skip(1).Select(w => w.Text)]),
                _ => null,
            }),
        OrderSyntax.Spec(
            "approve", "key NAME KEY|correction BLOCK [AMOUNT]", "approve something as a guardian",
            "Approve a key only after checking with its owner, in person or by phone. AMOUNT is how much of the "
                + "deposit is to be reversed in total; by default, all of it.",
            static given => given.Values switch
            {
                [var what, var name, var key] when Is(what, "key") => new SettingOrder.ApproveKey(name.Text, key.Text),
                [var what, var block, ..] and { Count: <= 3 } when Is(what, "correction") =>
                    new SettingOrder.ApproveCorrection(block.Text, given.Values.ElementAtOrDefault(2).Text),
                _ => null,
            }),
        OrderSyntax.Spec(
            "display-name", "TEXT", "set the name shown beside your account name",
            "It may contain any Unicode text. display-name \"\" removes it.",
            static given => given.Values is [] ? null : new SettingOrder.DisplayName(given.TextFrom(0))),
        new("mandate", [], "[CLIENT]", "show guardians, allowances and open approvals", 1,
            static words => words is [var name] && TransferOrder.CheckAccount(name) is { } invalid
                ? new ParseFault(invalid.Message)
                : new ShowMandate(words is [var account] ? account : null)),
    ];

    public static async Task<Reply> RunAsync(ShowMandate command, Operation op)
    {
        if (await op.Mandates.ReadAsync(command.Account) is not { } mandate)
        {
            bool hasJoined = (await op.Queries.StatusAsync()).Id != 0;
            return Replies.Of(Rejection.NoSuchAccount(command.Account ?? string.Empty, hasJoined));
        }

        string?[] lines =
        [
            $"{mandate.Name}{(mandate.DisplayName is { } shown ? $" ({Wording.Plain(shown)})" : "")}"
                + (mandate.Managed ? ", managed by the treasurer" : ""),
            mandate.Threshold == 0
                ? "guardians: none. Without a backup, a lost key cannot be replaced"
                : $"guardians: any {mandate.Threshold} of {string.Join(' ', mandate.Guardians)}",
            .. (mandate.Warnings ?? []).Select(warning => $"warning: {warning}"),
            mandate.GuardianOf.Count == 0 ? null : $"guardian of: {string.Join(' ', mandate.GuardianOf)}",
            .. mandate.Allowances.Select(each =>
                $"{each.Collector} may collect {each.Remaining} from {each.Payer} ({each.Collected} collected)"),
            .. mandate.Approvals.Select(open =>
                $"{open.Approvers.Count} of {open.Threshold} approvals ({string.Join(' ', open.Approvers)}) for "
                    + (open.PublicKey is { } key
                        ? $"a new key for {open.Account}: {key}"
                        : $"correcting {open.Account}'s deposit in block {open.Deposit} down to {open.Remaining}")),
        ];
        return new Reply(
            ExitCode.Done, [.. lines.OfType<string>()],
            new MandateAnswer("mandate", System.Text.Json.JsonSerializer.SerializeToElement(
                op.Copy.State.Mark(mandate), PaymentJson.Default.AccountMandate)));
    }

    private static ReadResult ReadCollection(CommandWords words)
    {
        if (OwedCommand.IsRetry(words))
        {
            return OwedCommand.ReadRetry(words);
        }

        return ListCommand.NamesFile(words) ? ListCommand.ReadList("collect", words) : Collect.ReadWritten!(words);
    }

    private static bool Is(CommandWord word, string keyword) =>
        word.Text.Equals(keyword, StringComparison.OrdinalIgnoreCase);
}
