using System.CommandLine;
using Blockchain.Hosting.Commands;
using Blockchain.Infrastructure;
using Blockchain.Lab.Programs;
using Blockchain.Lab.Starters;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain lab new</c>: the beginning of a node, in the student's language.</summary>
internal static class LabNewVerb
{
    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        string languages = string.Join(", ", Starter.All.Select(starter => starter.Language));
        Argument<string> language = new("LANGUAGE") { Description = $"One of {languages}." };
        Argument<string> folder = new("DIR") { Description = "The folder to create." };
        return Verb.Create(
            "lab new",
            "Creates a starter template that handles the input and output of a node.",
            "blockchain lab new python my-node",
            [language, folder],
            context =>
            {
                string name = context.Parsed.GetValue(language)!;
                string path = Secrets.CheckPath(context.Parsed.GetValue(folder)!);
                Starter starter = Starter.All.FirstOrDefault(starter => starter.Language == name)
                    ?? throw new CliException(
                        ExitCode.Usage,
                        $"there is no starter template for '{name}'. Choose from {languages}. Any other language "
                            + "works without a template: pass the command that starts your program to --node, and "
                            + "in 'lab grade', the one that compiles it to --build.");
                string run = Toolchain.Local.Localize(starter.Run);
                starter.Write(path, run);
                Console.Out.WriteLine($"{path} is ready. Read its README.md, implement 'step', then run there:");
                string judge = Invocation.Here($"blockchain lab --node \"{run}\"", fromElsewhere: true);
                foreach (string line in new[] { starter.Build, judge })
                {
                    Console.Out.Write(line.Length == 0 ? string.Empty : $"  {line}\n");
                }

                Console.Out.WriteLine("For the snapshot exercise, add --level snapshot.");
                if (Toolchain.Local.Problem(starter.Build, run) is { } problem)
                {
                    LabSettings.Report($"{problem}. Install it before you continue.");
                }

                return Task.FromResult(ExitCode.Done);
            });
    }
}
