using Blockchain.Bookkeeping.Lists;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bank.Admin;

/// <summary>The words after the name of an admin command, to be read with the options that it declares.</summary>
public sealed record AdminLine(AdminCommand Command, CommandWords Written, AdminConsole Console)
{
    public IReadOnlyList<string> Words => Written.Words;

    /// <param name="form">One of the command's forms; null for the options of all.</param>
    /// <exception cref="CliException">An option is wrong.</exception>
    public Arguments Read(AdminParameter[]? form = null)
    {
        Arguments arguments = new(Command.Name, Written, Options(form, valued: true), Options(form, valued: false));
        return arguments.Fault is { } fault ? throw new CliException(ExitCode.Usage, fault.Message) : arguments;
    }

    /// <summary>The same for a command that takes a list. The caller checks <see cref="Arguments.Fault"/>.</summary>
    public (Arguments Arguments, ListOptions Options) ReadList(AdminParameter[]? form = null) =>
        ListSyntax.Read(Command.Name, Written, Options(form, valued: true), Options(form, valued: false));

    private string[] Options(AdminParameter[]? form, bool valued) =>
    [
        .. (form ?? Command.Parameters).Where(each => each.IsOption && each.TakesValue == valued)
            .Select(each => each.Name),
    ];
}
