namespace Blockchain.IntegrationTests.Consistency;

/// <summary>What an answer or the ledger says about a settled transfer.</summary>
internal sealed record Receipt(string Id, long Block, bool IsPaid);

/// <summary>A transfer in the final ledger.</summary>
internal sealed record Entry(Receipt Receipt, string Key, int From, int To, decimal Amount);

/// <summary>An answered call to the client of an account, as its caller saw it.</summary>
internal abstract record Call(int Account)
{
    /// <summary>When the request was sent, on a clock that all callers share.</summary>
    public long Invoked { get; init; }

    public long Returned { get; init; }

    /// <summary>Whether the answer said that it may be behind.</summary>
    public bool IsLocalCopy { get; init; }

    /// <summary>A new key, from its first attempt until one was answered with a result.</summary>
    public sealed record Transfer(int Account, string Key, int To, decimal Amount, Receipt Result) : Call(Account);

    /// <summary>The repetition of a key that was paid.</summary>
    public sealed record Replay(int Account, string Key, Receipt Result) : Call(Account);

    public sealed record Balance(int Account, decimal Value) : Call(Account);

    public sealed record DryRun(int Account, decimal Amount, bool IsReady) : Call(Account);

    public sealed record History(int Account, long From, Receipt[] Page, long? Next) : Call(Account)
    {
        public override string ToString() =>
            $"History of {Account} from {From}: blocks [{string.Join(' ', Page.Select(each => each.Block))}], "
            + $"next {Next}, invoked {Invoked}, returned {Returned}, local copy {IsLocalCopy}";
    }

    /// <param name="Found">Null for 404.</param>
    public sealed record Lookup(int Account, string Id, Receipt? Found) : Call(Account);

    /// <param name="Found">Null for 404.</param>
    public sealed record KeyLookup(int Account, string Key, Receipt? Found) : Call(Account);
}
