using Blockchain.Core.Ledger;
using Blockchain.Host;
using Blockchain.Host.Http;
using Blockchain.Host.Terminal;

namespace Blockchain.Bank.Admin;

/// <summary>The grammar and output of the admin commands that are recorded in the chain.</summary>
internal static class BookingCommands
{
    private const string Yes = "--yes";
    private const string AllowSimilar = "--allow-similar";

    public static IReadOnlyList<AdminCommand> All { get; } =
    [
        new("deposit", "NAME AMOUNT [MEMO] [--key KEY] [--yes] [--allow-similar]", "bob 50 dues --key slip-17",
            "Credits an account, at most once per KEY.", Deposit),
        new("limit", "NAME AMOUNT [--yes]", "bob 100", "Lets a balance fall to minus AMOUNT.", Limit),
        new("close", "NAME [--yes]", "bob", "Permanently closes an account whose balance is zero.", Close),
        new("upgrade", "[--format 3|4] [--yes]", "",
            "Moves the ledger to format 3 or 4; --yes accepts locking out old clients.", Upgrade),
    ];

    private static AdminAction? Deposit(CommandWords words)
    {
        Arguments arguments = Read("deposit", words, ["--key"], AllowSimilar);
        if (arguments.Values is not [var name, var text, ..])
        {
            return null;
        }

        (string memo, string? key) = (arguments.TextFrom(2), arguments["--key"]);
        ThrowIfInvalid(FieldText.ParseAmount(text.Text, out Money amount) ?? arguments.CheckAmountEnds(1)?.Message
            ?? FieldText.CheckMemo(memo) ?? FieldText.CheckKey(key));
        return async (bank, cancel) =>
        {
            DepositBody deposit = new(name.Text, text.Text, memo, key, arguments.Has(Yes))
            {
                AllowSimilar = arguments.Has(AllowSimilar),
            };
            BookingDto result = await SendAsync(bank, deposit, cancel);
            string details = (memo.Length > 0 ? $"   memo \"{memo}\"" : "")
                + (key is null ? "" : result.Changed ? $"   key {key}" : $"   deposited before as {key}");
            return new(
                result,
                [
                    $"{result.Name} receives a deposit of {amount}   {Place(result)}{details}",
                    $"balance {result.Balance}",
                    .. result.ClockWarning is { } doubt ? [$"warning: {doubt}"] : (string[])[],
                ]);
        };
    }

    private static async Task<BookingDto> SendAsync(IBankAdmin bank, DepositBody deposit, CancellationToken cancel)
    {
        try
        {
            return await bank.DepositAsync(deposit, cancel);
        }
        catch (Exception error) when (error is ApiException { Status: >= 500 } or (not WrongKeyException
            and HttpRequestException { HttpRequestError: not HttpRequestError.ConnectionError }))
        {
            string advice = deposit.Key is null
                ? "Check the account's history before you repeat it."
                : "Repeat the command; the key prevents a second deposit.";
            throw new CliException(
                ExitCode.Unreachable, $"the bank did not answer, and may have recorded the deposit. {advice}", error);
        }
    }

    private static AdminAction? Limit(CommandWords words)
    {
        Arguments arguments = Read("limit", words);
        if (arguments.Values is not [var name, var amount])
        {
            return null;
        }

        ThrowIfInvalid(FieldText.ParseAmount(amount.Text, out _, allowZero: true));
        return async (bank, cancel) =>
        {
            BookingDto result = await bank.SetLimitAsync(new(name.Text, amount.Text, arguments.Has(Yes)), cancel);
            return new(
                result, $"{result.Name} has a credit limit of {result.CreditLimit}   {Place(result)}",
                $"balance {result.Balance}");
        };
    }

    private static AdminAction? Close(CommandWords words)
    {
        Arguments arguments = Read("close", words);
        return arguments.Values is not [var name] ? null : async (bank, cancel) =>
        {
            BookingDto result = await bank.CloseAsync(new(name.Text, arguments.Has(Yes)), cancel);
            return new(result, $"the account of {result.Name} is closed   {Place(result)}");
        };
    }

    private static AdminAction? Upgrade(CommandWords words)
    {
        Arguments arguments = Read("upgrade", words, ["--format"]);
        int format = arguments["--format"] switch { null or "3" => 3, "4" => 4, _ => 0 };
        return arguments.Values is not [] || format == 0 ? null : async (bank, cancel) =>
        {
            UpgradeDto result = await bank.UpgradeToAsync(format, arguments.Has(Yes), cancel);
            return new(result, $"the ledger {(result.Changed ? "now" : "already")} has format {result.Format}");
        };
    }

    private static string Place(BookingDto result) => result.Block is { } index ? $"block {index}" : "unchanged";

    private static Arguments Read(string command, CommandWords words, string[]? valued = null, params string[] flags)
    {
        Arguments arguments = new(command, words, valued ?? [], [Yes, .. flags]);
        ThrowIfInvalid(arguments.Fault?.Message);
        return arguments;
    }

    private static void ThrowIfInvalid(string? error)
    {
        if (error is not null)
        {
            throw new CliException(ExitCode.Usage, error);
        }
    }
}
