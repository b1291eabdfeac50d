using System.Text;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Hosting.Terminal;
using Blockchain.Infrastructure;

namespace Blockchain.Open.Applications.Wallet;

/// <summary>
/// Where passphrases come from: the file that the command line names, else the environment, else a person at the
/// terminal, who types them unseen.
/// </summary>
/// <param name="file">The file, null for none; its first line counts.</param>
/// <param name="typed">Reads one from a person; null when nobody sits there.</param>
internal sealed class PassphraseSource(string? file, Func<string, string>? typed)
{
    /// <summary>Environment variable that may hold a passphrase.</summary>
    public const string Variable = "BLOCKCHAIN_PASSPHRASE";

    /// <summary>The longest passphrase, in characters.</summary>
    public const int MaxLength = 1_024;

    // The file may be a pipe, which can be read only once.
    private string? _fromFile;

    /// <summary>The option that names a file.</summary>
    /// <param name="description">What it does; null for that of a verb that asks at the terminal.</param>
    public static Setting<string?> Option(string? description = null) => new(
        "--passphrase-file",
        description ?? $"File whose first line is the passphrase. Defaults to {Variable}, then to a prompt.",
        "FILE",
        null,
        text => Texts.Path(text));

    /// <summary>The source of this process.</summary>
    /// <param name="file">Value of the option.</param>
    public static PassphraseSource Of(string? file) => new(file, Console.IsInputRedirected ? null : AskAtTerminal);

    /// <summary>The passphrase of a key that exists.</summary>
    /// <param name="what">What it opens, for the person.</param>
    /// <exception cref="CliException">There is none.</exception>
    public string Get(string what) =>
        Given() ?? (typed is null ? throw Missing() : Checked(typed($"Passphrase of {what}: ")));

    /// <summary>A passphrase for a new key: a person types it twice.</summary>
    /// <param name="what">What it will open, for the person.</param>
    /// <exception cref="CliException">There is none, or the two differ.</exception>
    public string Choose(string what)
    {
        if (ChooseIfGiven() is { } given)
        {
            return given;
        }

        if (typed is null)
        {
            throw Missing();
        }

        string first = Checked(typed($"New passphrase of {what}: "), isNew: true);
        return typed("Repeat the passphrase: ") == first
            ? first
            : throw new CliException(ExitCode.Usage, "the two passphrases differ, so nothing was written.");
    }

    /// <summary>The passphrase for a new key from the file or the environment; null for none.</summary>
    public string? ChooseIfGiven() => Given() is { } given ? Checked(given, isNew: true) : null;

    /// <summary>The passphrase from the file or the environment; null for none.</summary>
    public string? Given()
    {
        if (file is not null)
        {
            return _fromFile ??= Checked(FirstLine(file));
        }

        return Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } variable ? Checked(variable) : null;
    }

    private static string FirstLine(string path)
    {
        try
        {
            using StreamReader reader = new(
                path, new UTF8Encoding(false, throwOnInvalidBytes: true), detectEncodingFromByteOrderMarks: false);
            char[] buffer = new char[MaxLength + "\uFEFF\r\n".Length];
            int read = reader.ReadBlock(buffer);
            return new string(buffer, 0, read).Split('\n', 2)[0].TrimEnd('\r');
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or DecoderFallbackException)
        {
            if (!Path.Exists(path))
            {
                // Its name is not repeated, because it may be the passphrase itself.
                throw new CliException(
                    ExitCode.Failed, "the passphrase file cannot be read: it does not exist. Specify another.");
            }

            string cause = fault is DecoderFallbackException ? "it is not UTF-8" : fault.Message.TrimEnd('.');
            throw new CliException(
                ExitCode.Failed, $"the passphrase file {path} cannot be read: {cause}. Specify another.", fault);
        }
    }

    private static string Checked(string passphrase, bool isNew = false)
    {
        // An existing key may be sealed with nothing but a byte order mark.
        string words = KeyFile.WithoutMark(passphrase);
        if ((isNew ? words : passphrase).Length == 0)
        {
            throw new CliException(
                ExitCode.Usage, "the passphrase is empty. Enter one, or use --plain for an unencrypted key.");
        }

        if (words.Length > MaxLength)
        {
            throw new CliException(
                ExitCode.Usage, $"the passphrase is longer than {MaxLength} characters. Choose a shorter one.");
        }

        return passphrase;
    }

    private static CliException Missing() => new(
        ExitCode.Usage,
        "a passphrase is required, and there is no terminal to prompt on. Provide it with --passphrase-file or in "
            + $"{Variable}.");

    private static string AskAtTerminal(string prompt)
    {
        Console.TreatControlCAsInput = true;
        try
        {
            // The terminal shows what is typed until a key is first looked for, and a quick hand types at once.
            _ = Console.KeyAvailable;
            InputReader input = new(
                static () => Console.ReadKey(intercept: true),
                static wait => SpinWait.SpinUntil(static () => Console.KeyAvailable, wait),
                findsBursts: false);
            return SecretPrompt.Ask(prompt, input, Console.Error);
        }
        finally
        {
            Console.TreatControlCAsInput = false;
        }
    }
}
