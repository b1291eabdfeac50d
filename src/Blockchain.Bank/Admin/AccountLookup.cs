using System.Globalization;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Bank.Admin;

/// <summary>Finds the account that the operator means by a name or a number.</summary>
internal static class AccountLookup
{
    /// <exception cref="ApiException">There is no such account, or two.</exception>
    public static Account Require(LedgerState ledger, string account) =>
        Find(ledger, account, out ApiException? error) ?? throw error!;

    /// <param name="error">Set if there is no such account, or two.</param>
    public static Account? Find(LedgerState ledger, string account, out ApiException? error)
    {
        Account? named = ledger.FindNamed(account);
        Account? numbered = int.TryParse(account, NumberStyles.None, CultureInfo.InvariantCulture, out int id)
            ? ledger.Find(id)
            : null;
        error = named is not null && numbered is not null && named != numbered
            ? new ApiException(
                StatusCodes.Status400BadRequest, ProblemTypes.BadRequest, "The account is ambiguous",
                $"{account} is the name of account {named.Id} and the number of {numbered.Name}. Use one of those.")
            : named is null && numbered is null
                ? new ApiException(
                    StatusCodes.Status404NotFound, ProblemTypes.NotFound, "There is no such account",
                    $"there is no client {Wording.Plain(account)}. 'status' lists the accounts.")
            : null;
        return error is null ? named ?? numbered : null;
    }
}
