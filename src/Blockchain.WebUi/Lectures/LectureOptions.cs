namespace Blockchain.WebUi.Lectures;

/// <summary>What <c>ui --join</c> needs to run a class.</summary>
/// <param name="Size">How many students may attend at a time.</param>
/// <param name="FindAdmin">The bank's address with its admin token, which changes at every start.</param>
/// <param name="Own">Null if someone else runs the bank.</param>
public sealed record LectureOptions(int Size, Func<Uri?> FindAdmin, ILectureProcesses? Own);

/// <summary>The bank and the built-in clients, if the web UI has started them.</summary>
public interface ILectureProcesses
{
    /// <summary>The built-in clients.</summary>
    IEnumerable<string> Names { get; }

    /// <summary>Stops the built-in clients, or starts the next one that it has stopped. Call it repeatedly.
    /// </summary>
    /// <param name="areWanted">Asked once no other change is under way, such as the start of a new class.</param>
    Task SwitchClientsAsync(Func<bool> areWanted, CancellationToken cancel);

    /// <summary>Moves the ledger aside, and starts a new one at the same addresses.</summary>
    /// <param name="stopped">Called while nothing runs.</param>
    /// <returns>Where the old ledger is.</returns>
    Task<string> StartOverAsync(Action stopped, CancellationToken cancel);
}
