using System.CommandLine;
using System.Reflection;
using BenchmarkDotNet.Running;
using Blockchain.Benchmarks;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;

if (args is ["--micro", .. string[] options])
{
    BenchmarkSwitcher.FromAssembly(Assembly.GetExecutingAssembly()).Run(options);
    return ExitCode.Done;
}

bool isLoad = args is [LoadCommand.Name, ..];
ParseResult parsed = isLoad ? LoadCommand.Create().Parse(args[1..]) : BenchCommand.Create().Parse(args);
if (parsed.Errors.Count > 0)
{
    Console.Error.WriteLine($"{CliException.Prefix}{parsed.Errors[0].Message} 'scripts/bench --help' tells more.");
    return ExitCode.Usage;
}

try
{
    return await parsed.InvokeAsync(new InvocationConfiguration
    {
        EnableDefaultExceptionHandler = false,
        ProcessTerminationTimeout = null,
    });
}
catch (Exception fault)
{
    (int exitCode, string line) = Failures.Explain(fault);
    Console.Error.WriteLine(CliException.Prefix + line);
    return exitCode;
}
