using System.Diagnostics.CodeAnalysis;
using Microsoft.Extensions.Options;

namespace Blockchain.Infrastructure;

/// <summary>Options of a host, which say what is wrong with them.</summary>
public interface ICheckedOptions
{
    /// <summary>One line for each thing that is wrong; none when the options can be used.</summary>
    IEnumerable<string> Faults();
}

/// <summary>Checks the options of a host before it opens anything.</summary>
public static class OptionsValidator
{
    /// <summary>Gives the options as the parts of a host ask for them.</summary>
    /// <exception cref="OptionsValidationException">The options are wrong.</exception>
    public static IOptions<TOptions> Check<
        [DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicParameterlessConstructor)] TOptions>(
        TOptions options)
        where TOptions : class, ICheckedOptions => options.Faults().ToArray() is [_, ..] faults
            ? throw new OptionsValidationException(Options.DefaultName, typeof(TOptions), faults)
            : Options.Create(options);
}
