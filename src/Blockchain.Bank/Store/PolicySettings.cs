using Blockchain.Core.Protocol;

namespace Blockchain.Bank.Store;

/// <summary>Names the parts of a policy that the operator can change and change back.</summary>
internal static class PolicySettings
{
    public const string Admission = "admission";
    private const string Deposit = "deposit";
    private const string SuspensionPrefix = "suspended:";
    private static readonly StringComparer Names = StringComparer.OrdinalIgnoreCase;

    public static string SuspensionOf(string name) => SuspensionPrefix + name;

    public static IEnumerable<string> Differing(BankPolicy one, BankPolicy other)
    {
        HashSet<string> names = new(one.Suspended, Names);
        names.SymmetricExceptWith(other.Suspended);
        return ((string[])[Admission, Deposit]).Where(setting => Describe(one, setting) != Describe(other, setting))
            .Concat(names.Select(SuspensionOf));
    }

    /// <summary>The command that gives a setting the value that it has in a policy.</summary>
    public static string Describe(BankPolicy policy, string setting) => setting switch
    {
        Admission => $"admin admission {(policy.IsAdmissionOpen ? "open" : "closed")}",
        Deposit => $"bank --deposit {policy.Deposit}",
        _ => $"admin {(policy.IsSuspendedName(NameIn(setting)) ? "suspend" : "resume")} {NameIn(setting)}",
    };

    public static bool Restricts(BankPolicy policy, string setting) => setting switch
    {
        Admission => !policy.IsAdmissionOpen,
        Deposit => false,
        _ => policy.IsSuspendedName(NameIn(setting)),
    };

    public static BankPolicy Copy(string setting, BankPolicy from, BankPolicy to) => setting switch
    {
        Admission => to with { IsAdmissionOpen = from.IsAdmissionOpen },
        Deposit => to with { Deposit = from.Deposit, IsDepositChosen = from.IsDepositChosen },
        _ when from.IsSuspendedName(NameIn(setting)) =>
            to with { Suspended = [.. to.Suspended.Union([NameIn(setting)], Names)] },
        _ => to with { Suspended = [.. to.Suspended.Except([NameIn(setting)], Names)] },
    };

    private static string NameIn(string setting) => setting[SuspensionPrefix.Length..];
}
