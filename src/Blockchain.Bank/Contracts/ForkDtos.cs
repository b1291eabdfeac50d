namespace Blockchain.Bank.Contracts;

/// <summary>The fork that has stopped a bank. The nullable fields are all null if there is none.</summary>
/// <param name="Fork">Its id, which a confirmation must name.</param>
/// <param name="Holder">The client that presented a checkpoint of another history.</param>
/// <param name="Block">The index of that checkpoint.</param>
public sealed record ForkDto(string? Fork, string? Holder, long? Block)
{
    /// <summary>What each side has; null without a client's report.</summary>
    public ForkSidesDto? Sides { get; init; }

    /// <summary>Whether this command resolved it.</summary>
    public bool Resolved { get; init; }

    /// <summary>Whether a different fork stops the bank now that this one is resolved.</summary>
    public bool AnotherFork { get; init; }
}

/// <summary>What only one side of a fork has.</summary>
/// <param name="Common">The number of leading blocks that both share.</param>
/// <param name="Reporter">The client that reported the longest branch.</param>
/// <param name="Evidence">The file that holds the branch, on the bank's machine.</param>
/// <param name="Unconfirmed">The client's entries after its checkpoint, which the bank's signature does not cover.
/// </param>
/// <param name="Omitted">How many entries did not fit into the lists.</param>
public sealed record ForkSidesDto(
    long Common, string Reporter, string Evidence, ForkEntryDto[] OnlyBank, ForkEntryDto[] OnlyClient,
    ForkEntryDto[] Unconfirmed, long Omitted);

/// <summary>A block on one side of a fork, described with that side's account names.</summary>
public sealed record ForkEntryDto(long Block, string Text);
