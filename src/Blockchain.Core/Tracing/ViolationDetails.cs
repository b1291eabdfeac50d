using Blockchain.Core.Ledger;

namespace Blockchain.Core.Tracing;

/// <summary>A violated invariant as a code with fields.</summary>
/// <param name="Code">Identifies the invariant, such as "exclusion" or "no-double".</param>
/// <param name="Detail">A description to display.</param>
/// <param name="Tokens">The requests involved.</param>
/// <param name="Block">The index of the block involved, if any.</param>
/// <param name="Client">The client involved, if any.</param>
public sealed record ViolationDetails(
    string Code, string Detail, IReadOnlyList<Token> Tokens, long? Block, int? Client);
