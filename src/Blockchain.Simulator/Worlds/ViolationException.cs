using Blockchain.Core.Ledger;
using Blockchain.Core.Tracing;

namespace Blockchain.Simulator.Worlds;

/// <summary>An invariant does not hold in a simulated world.</summary>
/// <param name="rule">Which: one short name.</param>
/// <param name="cause">What a process threw, when that is the violation.</param>
public sealed class ViolationException(string rule, string explanation, Exception? cause = null)
    : Exception($"{rule}: {explanation}", cause)
{
    /// <summary>Which invariant.</summary>
    public string Rule { get; } = rule;

    /// <summary>Identifies the invariant in traces. By default, the rule's name without its description.</summary>
    public string Code { get; init; } = rule.Split(':')[0].Replace(' ', '-');

    /// <summary>The requests involved.</summary>
    public IReadOnlyList<Token> Tokens { get; init; } = [];

    /// <summary>The index of the block involved.</summary>
    public long? Block { get; init; }

    /// <summary>The client involved.</summary>
    public int? Client { get; init; }

    /// <summary>The violation as a trace carries it.</summary>
    public ViolationDetails Details => new(Code, explanation, Tokens, Block, Client);
}
