using Blockchain.Tests.Fuzzing;
using SharpFuzz;

switch (args)
{
    case ["seeds", string folder]:
        GuidedFuzzing.WriteSeeds(folder);
        return 0;
    case ["fuzz", string name]:
        // Instrumented code must not run before SharpFuzz has mapped its coverage table.
        Lazy<GuidedFuzzing> target = new(() => new GuidedFuzzing(name));
        Fuzzer.OutOfProcess.Run(input => target.Value.Run(input));
        return 0;
    case ["replay", string name]:
        using (GuidedFuzzing replay = new(name))
        {
            try
            {
                replay.Run(Console.OpenStandardInput());
                return 0;
            }
            catch (InvalidOperationException failure)
            {
                Console.Error.WriteLine(failure);
                return 1;
            }
        }

    default:
        Console.Error.WriteLine("Run scripts/fuzz instead.");
        return 2;
}
