using System.CommandLine;
using Blockchain.Infrastructure;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;

namespace Blockchain.Hosting.Commands.Settings;

/// <summary>
/// Reads the settings of one verb: the command line wins over the environment, and that over appsettings.json. Faults
/// are collected, so that a person sees all of them at once, a line each.
/// </summary>
public sealed class SettingsReader(ParseResult parsed, IConfigurationSection section)
{
    private readonly List<string> _faults = [];

    /// <summary>The value of a setting; the default of its type when its text is faulty or there is none.</summary>
    public T? Read<T>(Setting<T> setting)
    {
        (string? text, string origin) = Find(setting.Option);
        text ??= setting.Fallback;
        if (text is null)
        {
            return default;
        }

        try
        {
            return setting.Parse(text);
        }
        catch (FormatException fault)
        {
            Fault(Secrets.Hide($"{origin} '{text}': {fault.Message}", [text]));
            return default;
        }
    }

    /// <summary>The value of a setting that was given; null when only its default is there.</summary>
    public T? ReadGiven<T>(Setting<T> setting) => IsGiven(setting) ? Read(setting) : default;

    /// <summary>Whether the setting was given anywhere, so that its default does not count.</summary>
    public bool IsGiven<T>(Setting<T> setting) => Find(setting.Option).Text is not null;

    /// <summary>Whether a flag is set.</summary>
    public bool Read(Option<bool> flag)
    {
        if (parsed.GetResult(flag) is { Implicit: false })
        {
            return parsed.GetValue(flag);
        }

        string key = KeyOf(flag);
        string? text = section[key];
        if (text is null || bool.TryParse(text, out bool value))
        {
            return text is not null && bool.Parse(text);
        }

        Fault($"{section.Path}:{key} '{text}': expected true or false");
        return value;
    }

    /// <summary>Every value of an option that may be given several times; in a file a list, in the environment one
    /// value or several with numbers behind the key.</summary>
    public IReadOnlyList<string> ReadAll(Option<string[]> option)
    {
        if (parsed.GetResult(option) is { Implicit: false })
        {
            return parsed.GetValue(option) ?? [];
        }

        IConfigurationSection found = section.GetSection(KeyOf(option));
        return found.Value is { } single
            ? [single]
            : [.. found.GetChildren().Select(child => child.Value ?? string.Empty)];
    }

    /// <summary>Adds a fault, such as one that shows only when several settings are seen together. A setting may be
    /// read twice, and its fault is told once.</summary>
    public void Fault(string fault)
    {
        if (!_faults.Contains(fault))
        {
            _faults.Add(fault);
        }
    }

    /// <summary>Refuses to go on when anything was faulty.</summary>
    /// <exception cref="OptionsValidationException">Something was; one line per fault.</exception>
    public void ThrowIfFaulty()
    {
        if (_faults.Count > 0)
        {
            throw new OptionsValidationException(section.Path, typeof(SettingsReader), _faults);
        }
    }

    private string KeyOf(Option option)
    {
        string[] keys = [.. OptionNames.Of(option).Select(name => name.Replace("-", null, StringComparison.Ordinal))];
        string[] given = [.. keys.Where(key => section.GetSection(key).Exists())];
        if (given.Length > 1)
        {
            Fault($"{section.Path}:{given[0]} and {section.Path}:{given[1]} are the same setting. Remove one of them");
        }

        return given.FirstOrDefault(keys[0]);
    }

    private (string? Text, string Origin) Find(Option<string?> option)
    {
        if (parsed.GetResult(option) is { Implicit: false })
        {
            return (parsed.GetValue(option) ?? string.Empty, option.Name);
        }

        string key = KeyOf(option);
        return section[key] is { } text ? (text, $"{section.Path}:{key}") : (null, option.Name);
    }
}
