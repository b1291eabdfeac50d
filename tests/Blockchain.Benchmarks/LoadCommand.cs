using System.CommandLine;
using Blockchain.Benchmarks.Network;
using Blockchain.Client.Service;
using Blockchain.Core;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;

namespace Blockchain.Benchmarks;

/// <summary>The processes that a measurement starts: real clients, told by lines when to pay.</summary>
internal static class LoadCommand
{
    /// <summary>The word that starts one.</summary>
    public const string Name = "load";

    private static readonly Setting<Uri> Bank = new(
        "--bank", "Address of the bank.", "URL", "http://127.0.0.1:8000", Texts.Url);

    private static readonly Setting<string> Data = CommonSettings.Data();

    private static readonly Setting<string[]> Names = new(
        "--names", "Names of the clients.", "LIST", "client-1", text => [.. text.Split(',').Select(Texts.Name)]);

    private static readonly Setting<int> Batch = new(
        "--batch", "Most transfers in one request.", "N", "1", Texts.Number(1, Limits.RequestTransfers));

    /// <summary>Makes the command.</summary>
    public static Command Create() => Verb.Create(
        Name,
        "Runs clients under load, as it is told on standard input.",
        "load --bank http://127.0.0.1:8000 --names ann,ben",
        [Bank.Option, Data.Option, Names.Option, Batch.Option],
        RunAsync);

    private static async Task<int> RunAsync(VerbContext context)
    {
        SettingsReader settings = context.Settings;
        Uri bank = settings.Read(Bank) ?? new Uri(Bank.Fallback!);
        ClientOptions options = new()
        {
            Bank = bank,
            Tls = bank.Scheme == Uri.UriSchemeHttps,
            DataDirectory = DataFolders.Find(settings.Read(Data)).Root,
            MaxBatch = settings.Read(Batch),
        };
        string[] names = settings.Read(Names) ?? [];
        settings.ThrowIfFaulty();
        await using LoadServer server = new(options, names, context.LogLevel);
        using TextReader input = LineInput.OfConsole();
        await server.RunAsync(input, Console.Out, context.Stopping);
        return ExitCode.Done;
    }
}
