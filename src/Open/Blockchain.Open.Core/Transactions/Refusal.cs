using Blockchain.Core.Bytes;

namespace Blockchain.Open.Core.Transactions;

/// <summary>Why a transaction is not taken. The names are the same in logs, metrics and answers.</summary>
public enum Refusal
{
    /// <summary>It is taken.</summary>
    None,

    /// <summary>It has more bytes than a transaction may have.</summary>
    TooLarge,

    /// <summary>It has exactly 64 bytes, as two hashes have: its id could be taken for a node of a Merkle tree, and a
    /// node for a transaction (CVE-2017-12842).</summary>
    SizeOfNode,

    /// <summary>A coinbase stands only at the start of a block.</summary>
    CoinbaseAlone,

    /// <summary>It spends nothing.</summary>
    NoInputs,

    /// <summary>It pays nothing.</summary>
    NoOutputs,

    /// <summary>It has more inputs or outputs than allowed, or a place below 0.</summary>
    MalformedPayment,

    /// <summary>An output is 0 or above the limit.</summary>
    WrongAmount,

    /// <summary>It spends the same output twice.</summary>
    DuplicateInput,

    /// <summary>The text is not 1 to 70 letters and digits.</summary>
    InvalidText,

    /// <summary>The nonce is below 0, or the case of the sender's digits makes no sense.</summary>
    MalformedMessage,

    /// <summary>A name, choice or voter is empty, too long or has control characters; or choices or voters
    /// repeat.</summary>
    MalformedElection,

    /// <summary>The text of a record is empty, too long or no text.</summary>
    MalformedRecord,

    /// <summary>A signature is not by the key over this content.</summary>
    BadSignature,

    /// <summary>No output of this name is known.</summary>
    UnknownOutput,

    /// <summary>The output was spent on this chain.</summary>
    AlreadySpent,

    /// <summary>The key is not that of the output's address.</summary>
    NotOwner,

    /// <summary>A reward is spent before it is deep enough in the chain.</summary>
    ImmatureReward,

    /// <summary>Inputs are not outputs and fee.</summary>
    Unbalanced,

    /// <summary>The nonce was used already.</summary>
    NonceUsed,

    /// <summary>A nonce before it is missing.</summary>
    NonceTooHigh,

    /// <summary>The sender has said this without a nonce already.</summary>
    DuplicateMessage,

    /// <summary>An election of this name, or a ballot of it, is there already.</summary>
    ElectionExists,

    /// <summary>The voter has voted already.</summary>
    DuplicateVote,

    /// <summary>The voter is not on the roll.</summary>
    NotOnRoll,

    /// <summary>The key is not the one that stands on the roll for this voter.</summary>
    WrongVoterKey,

    /// <summary>The election does not have this choice.</summary>
    UnknownChoice,

    /// <summary>The same transaction waits already.</summary>
    AlreadyPending,

    /// <summary>The same transaction is on the chain already.</summary>
    AlreadyOnChain,

    /// <summary>Another transaction that waits spends the same output.</summary>
    ConflictsWithPending,

    /// <summary>Too many transactions wait, and this one pays no more than they do.</summary>
    PoolFull,
}

/// <summary>Words for refusals.</summary>
public static class Refusals
{
    /// <summary>The sentence a person reads: cause and remedy.</summary>
    public static string Describe(this Refusal refusal) => refusal switch
    {
        Refusal.None => "the transaction is fine",
        Refusal.TooLarge =>
            $"a transaction has at most {OpenLimits.TransactionBytes} bytes; spend fewer outputs or use a smaller roll",
        Refusal.SizeOfNode => "a transaction must not be exactly 64 bytes, the size of a Merkle tree node",
        Refusal.CoinbaseAlone => "a coinbase is valid only as a block's first transaction and cannot be submitted",
        Refusal.NoInputs => "a transfer must spend at least one output",
        Refusal.NoOutputs => "a transfer must have at least one output",
        Refusal.MalformedPayment =>
            $"a transfer has at most {OpenLimits.Inputs} inputs and {OpenLimits.Outputs} outputs, indexed from 0",
        Refusal.WrongAmount => $"an output must be more than 0 and at most {new Coins(OpenLimits.AmountUnits)}",
        Refusal.DuplicateInput => "the transfer spends the same output twice",
        Refusal.InvalidText => $"a message must be 1 to {OpenLimits.MessageCharacters} letters and digits",
        Refusal.MalformedMessage => "the nonce is negative, or the sender's case mask marks a numeral as upper case",
        Refusal.MalformedElection =>
            $"names, choices and voters must be 1 to {OpenLimits.BallotCharacters} characters in Unicode NFC, without "
                + "control characters or duplicates",
        Refusal.MalformedRecord => $"a record has 1 to {OpenLimits.RecordCharacters:N0} characters",
        Refusal.BadSignature => "a signature is not valid for this key, content and network",
        Refusal.UnknownOutput => "it spends an unknown output; fetch the unspent outputs again",
        Refusal.AlreadySpent => "it spends an output that is already spent; fetch the unspent outputs again",
        Refusal.NotOwner => "the key does not match the address that owns the output",
        Refusal.ImmatureReward => "the block reward is not mature yet; wait for more blocks",
        Refusal.Unbalanced => "the inputs must equal the outputs plus the fee",
        Refusal.NonceUsed => "the sender has already used this nonce",
        Refusal.NonceTooHigh => "an earlier nonce of this sender is missing",
        Refusal.DuplicateMessage => "the sender has already sent this text without a nonce; add a nonce",
        Refusal.ElectionExists => "an election or ballot with this name already exists; choose another name",
        Refusal.DuplicateVote => "this voter has voted already",
        Refusal.NotOnRoll => "this voter is not on the roll of the election",
        Refusal.WrongVoterKey => "the roll of the election has another key for this voter",
        Refusal.UnknownChoice => "the election does not have this choice",
        Refusal.AlreadyPending => "the transaction is already in the mempool",
        Refusal.AlreadyOnChain => "the transaction is already on the chain",
        Refusal.ConflictsWithPending => "a transaction in the mempool spends the same output",
        Refusal.PoolFull => "the mempool is full; try later or pay a higher fee",
        _ => throw new InvariantException($"{refusal} has no words"),
    };

    /// <summary>Whether the node has what the transaction says already: who hands it in again loses nothing.</summary>
    public static bool IsThere(this Refusal refusal) =>
        refusal is Refusal.AlreadyPending or Refusal.AlreadyOnChain or Refusal.DuplicateMessage;

    /// <summary>Whether only the bytes decide, so that every honest node refuses it too and who sent it is to
    /// blame.</summary>
    public static bool IsByForm(this Refusal refusal) => refusal is > Refusal.None and <= Refusal.BadSignature;
}
