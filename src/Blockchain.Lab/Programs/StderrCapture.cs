using System.Text;
using Blockchain.Core.Bytes;

namespace Blockchain.Lab.Programs;

/// <summary>Reruns a node one input at a time to attribute its standard error to steps. The stream goes to a file:
/// unlike a pipe read by another thread, the file is known to be up to date when the response arrives.</summary>
internal static class StderrCapture
{
    private const int MaxBytesPerStep = 2_048;

    /// <summary>Fills in <see cref="Life.Stderr"/> for each step leading to a state.</summary>
    /// <param name="start">Starts the node with standard error redirected to the given file.</param>
    public static void Fill(Life last, Func<string, INode> start)
    {
        using FileStream file = new(
            Path.GetTempFileName(), FileMode.Open, FileAccess.Read, FileShare.ReadWrite, bufferSize: 0,
            FileOptions.DeleteOnClose);
        using INode node = start(file.Name);
        byte[] buffer = new byte[MaxBytesPerStep];
        foreach (Life step in last.Way().TakeWhile(step => step.Answer.Fault is null))
        {
            node.Ask([step.Input]);
            int count = file.Read(buffer);
            string text = Encoding.UTF8.GetString(buffer, 0, count);
            if (count == buffer.Length)
            {
                text += "… (truncated)";
                file.Seek(0, SeekOrigin.End);
            }

            step.Stderr = [.. text.Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries).Select(Characters.Plain)];
        }
    }
}
