using System.CommandLine;
using System.Text.Json;
using Blockchain.Infrastructure;
using Microsoft.Extensions.Configuration;

namespace Blockchain.Hosting.Commands.Settings;

/// <summary>
/// Settings outside the command line: appsettings.json in the working directory, then the environment. A file holds
/// <c>{ "Blockchain": { "Bank": { "Listen": "127.0.0.1:9000" } } }</c>, the environment
/// <c>BLOCKCHAIN__BANK__LISTEN=127.0.0.1:9000</c>; a key is an option's name without dashes, case does not matter.
/// </summary>
public static class Configuration
{
    internal const string Root = "Blockchain";
    private const string FileName = "appsettings.json";
    private const int MaxBytes = 1 << 20;

    /// <summary>Whether there is a settings file, or a setting in the environment.</summary>
    public static bool IsPresent => File.Exists(FileName) || Environment.GetEnvironmentVariables().Keys.Cast<string>()
        .Any(name => name.Replace("__", ":").StartsWith($"{Root}:", StringComparison.OrdinalIgnoreCase));

    /// <summary>The section of one verb.</summary>
    /// <exception cref="CliException">The file cannot be read.</exception>
    public static IConfigurationSection SectionOf(string verb) => Load().GetSection($"{Root}:{verb}");

    /// <summary>The same, with a warning on standard error for each unknown setting that is not this verb's.</summary>
    /// <exception cref="CliException">One of its own is unknown, so it would run with a default instead.</exception>
    internal static IConfigurationSection SectionOf(string verb, Command root)
    {
        IConfigurationRoot all = Load();
        if (IsAccessDenied())
        {
            Console.Error.WriteLine(
                $"warning: this user cannot access the working directory, so no {FileName} could be read there.");
        }

        ILookup<bool, string> unknown =
            new UnknownSettings(root, verb).Find(all).ToLookup(each => each.IsOwn, each => each.Text);
        foreach (string warning in unknown[false])
        {
            Console.Error.WriteLine($"warning: {warning}");
        }

        if (unknown[true].Any())
        {
            throw new CliException(
                ExitCode.Usage,
                $"{string.Join(' ', unknown[true])} Correct or remove it, in the environment or {FileName}.");
        }

        return all.GetSection($"{Root}:{verb}");
    }

    /// <summary>The value of every setting and of the program's other variables; none if they cannot be read.</summary>
    public static string[] Values()
    {
        try
        {
            return [.. Load().AsEnumerable()
                .Where(entry => entry.Key.StartsWith(Root, StringComparison.OrdinalIgnoreCase))
                .Select(entry => entry.Value).OfType<string>()];
        }
        catch (CliException)
        {
            return [];
        }
    }

    private static IConfigurationRoot Load()
    {
        try
        {
            if (IsAccessDenied())
            {
                return new ConfigurationBuilder().AddEnvironmentVariables().Build();
            }

            if (WorkingDirectory() is not { } folder)
            {
                throw new CliException(
                    ExitCode.Failed, "the working directory no longer exists. Change to another one and try again.");
            }

            if (new FileInfo(FileName) is { Exists: true, Length: > MaxBytes })
            {
                throw new InvalidDataException("it is larger than 1 MiB.");
            }

            return new ConfigurationBuilder()
                .SetBasePath(folder)
                .AddJsonFile(FileName, optional: true, reloadOnChange: false)
                .AddEnvironmentVariables()
                .Build();
        }
        catch (Exception fault) when (fault is InvalidDataException or FormatException or IOException
            or UnauthorizedAccessException)
        {
            // The parser's own message can quote the rest of the file.
            string cause = fault.GetBaseException() is JsonException { LineNumber: { } line }
                ? $"line {line + 1} is not valid JSON."
                : fault.GetBaseException().Message;
            throw new CliException(
                ExitCode.Usage,
                $"{FileName} in the working directory cannot be read: {cause} Fix it. Without that file, commands "
                    + "may use another data folder or bank.",
                fault);
        }
    }

    private static bool IsAccessDenied()
    {
        try
        {
            // Unlike Exists, this throws if a folder on the path cannot be searched.
            _ = new FileInfo(FileName).Attributes;
            return false;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return fault is UnauthorizedAccessException;
        }
    }

    // Null when it was removed.
    private static string? WorkingDirectory()
    {
        try
        {
            return Directory.GetCurrentDirectory() is var folder && Directory.Exists(folder) ? folder : null;
        }
        catch (IOException)
        {
            return null;
        }
    }
}
