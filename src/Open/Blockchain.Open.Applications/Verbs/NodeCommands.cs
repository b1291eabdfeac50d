using Blockchain.Hosting.Commands;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;
using Blockchain.Open.Applications.Nodes;

namespace Blockchain.Open.Applications.Verbs;

/// <summary>What <c>node --commands</c> is told on its standard input: how a class, or the demonstration, makes a fork
/// when it wants one.</summary>
/// <param name="errors">Takes what goes wrong.</param>
/// <param name="asJson">Whether an answer is an object of JSON.</param>
internal sealed class NodeCommands(LocalNode node, TextWriter output, TextWriter errors, bool asJson)
{
    /// <summary>Obeys until the input ends or asks for the end.</summary>
    public async Task RunAsync(CancellationToken cancellation)
    {
        using LineInput input = LineInput.OfConsole();
        try
        {
            while (await input.ReadLineAsync(cancellation) is { } line && Obey(line.Trim()))
            {
            }
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            // The node stops.
        }
    }

    /// <returns>False to stop.</returns>
    private bool Obey(string command)
    {
        switch (command.ToLowerInvariant())
        {
            case "":
                break;
            case "cut":
                node.Host.CutOff();
                Say("cut", "disconnected from the other nodes; type 'join' to reconnect");
                break;
            case "join":
                node.Host.Rejoin();
                Say("joined", "reconnecting to the other nodes");
                break;
            case "quit" or "exit" or "q":
                return false;
            default:
                errors.WriteLine(
                    $"no such command: {FieldText.Excerpt(Secrets.HideInValue(command))}. "
                        + "The commands are cut, join and quit.");
                errors.Flush();
                break;
        }

        return true;
    }

    private void Say(string name, string text)
    {
        output.WriteLine(asJson ? $"{{\"event\":\"{name}\"}}" : text);
        output.Flush();
    }
}
