namespace Blockchain.Core.Ledger;

/// <summary>
/// What a client may be called: 1 to 32 characters from A-Z, a-z, 0-9, '-', '_' and '.', the first a letter or digit.
/// The name is also the name of a folder, on every platform.
/// </summary>
public static class ClientName
{
    private static readonly string[] Reserved = ["all", "last", "con", "prn", "aux", "nul"];

    /// <summary>The rule, as a person reads it when it is broken.</summary>
    public const string Rule =
        "a name has 1 to 32 characters from A-Z, a-z, 0-9, '-', '_' and '.', starts with a letter or digit, and does "
            + "not end with '.'. It cannot be a number, 'all', 'last', 'bank' or a Windows device name, such as CON";

    /// <summary>Whether the name is allowed.</summary>
    public static bool IsValid(string name) =>
        name.Length is > 0 and <= Limits.NameCharacters
        && char.IsAsciiLetterOrDigit(name[0])
        && name[^1] != '.'
        && name.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or '.');

    /// <summary>Whether people would take the name for the bank itself, so that no new account gets it. This is apart
    /// from <see cref="IsFree"/>, because an account that has the name still needs folders on new devices.</summary>
    public static bool IsBank(string name) => name.Equals("bank", StringComparison.OrdinalIgnoreCase);

    /// <summary>Whether a new client may be called so: a name must not be taken for a number, for a word of a command
    /// or for a device. Clients that have such a name keep it.</summary>
    public static bool IsFree(string name)
    {
        string stem = name.Split('.')[0].ToLowerInvariant();
        bool isDevice = stem.Length == 4 && char.IsAsciiDigit(stem[3]) && (stem[..3] is "com" or "lpt");
        return IsValid(name) && !name.All(char.IsAsciiDigit) && !Reserved.Contains(stem) && !isDevice;
    }
}
