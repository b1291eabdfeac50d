using Blockchain.Core.Ledger;
using Blockchain.Lab.Programs;

namespace Blockchain.Lab.Schedules;

/// <summary>A message on its way, or the word that its sender is gone.</summary>
/// <param name="message">What it says; null for the word that the sender is gone.</param>
/// <param name="about">The request that it is about, as far as one can tell from outside.</param>
/// <param name="step">The step in which it was sent.</param>
internal sealed class Sent(int from, int to, Message? message, Token about, int step)
{
    /// <summary>Who sent it.</summary>
    public int From => from;

    /// <summary>To whom.</summary>
    public int To => to;

    /// <summary>What it says; null for the word that the sender is gone.</summary>
    public Message? Message => message;

    /// <summary>The request that it is about.</summary>
    public Token About => about;

    /// <summary>The step in which it was sent.</summary>
    public int Step => step;

    /// <summary>Which choice of the schedule has sent it, from 0.</summary>
    public int Cause { get; init; }

    /// <summary>Which of all that this has sent, from 0.</summary>
    public int Place { get; init; }

    /// <summary>Whether it may still arrive.</summary>
    public bool IsOpen { get; set; } = true;

    /// <summary>The step in which it first arrived; null if it has not.</summary>
    public int? Arrival { get; set; }

    /// <summary>Whether it has been delivered at least once.</summary>
    public bool HasArrived => Arrival is not null;

    /// <summary>The money that it is; null for a node's own message.</summary>
    public int? Amount { get; init; }

    /// <summary>The number that follows its kind in <see cref="Name"/>.</summary>
    public long? Number { get; init; } = message?.Clock;

    /// <summary>Whether it was dropped at once; see <see cref="Trial.MaxCopies"/>.</summary>
    public bool IsSurplus { get; init; }

    /// <summary>Whether it has not arrived, and never will.</summary>
    public bool IsLost => !IsOpen && !HasArrived;

    /// <summary>The choice that delivers it.</summary>
    public Choice Delivery => new(EventKind.Deliver, to, from, Cause, Place);

    /// <summary>Whether it tells of the request of its sender.</summary>
    public bool IsRequest { get; init; }

    /// <summary>The clock of the last request of its sender that was over by then.</summary>
    public long Over { get; init; }

    /// <summary>As the diagram calls it: "request 1".</summary>
    public string Name => message is null
        ? $"crash notice for {from}"
        : $"{message.Kind} {Number}".TrimEnd();
}
