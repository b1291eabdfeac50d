using System.Buffers.Binary;
using Blockchain.Core.Bytes;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Client;

/// <summary>What a client needs to compare its chain with others' through the bank.</summary>
/// <param name="Seed">Random, secret, and new for each start. The nonces are derived from it.</param>
/// <param name="Sign">Signs a digest with the client's key.</param>
public sealed record WitnessKeys(Hash Seed, Func<Hash, Signature> Sign);

/// <summary>Another account's signed hash of what was this client's last block, at most ten seconds earlier.</summary>
public sealed record Testimony(int Witness, long Index, Hash Hash);

/// <summary>The heads rule for clients that cannot dial each other: challenges other clients through the bank, and
/// answers theirs. The bank can withhold an answer, but cannot forge or replay one.</summary>
internal sealed class CrossCheck(ClientContext context, Replica replica, BankSession bank, ISignatureScheme signatures)
{
    private const long PeriodMs = 5_000;
    private const long UnchangedPeriodMs = 60_000;
    private const long AnswerTimeoutMs = 10_000;

    // By challenger. Each waits until its block has settled here.
    private readonly Dictionary<int, Challenge> _received = [];
    private Challenge? _sent;
    private long _sentMs;
    private long _count;
    private bool _isAnswered;
    private bool _mayHaveWitness;

    /// <summary>The latest answer that agreed with this chain.</summary>
    public Testimony? Confirmation { get; private set; }

    /// <summary>The latest answer that did not, until its witness agrees again. It raises no alarm, because the witness
    /// may be the one that lies.</summary>
    public Testimony? Dispute { get; private set; }

    private long Head => context.Ledger.Count - 1;

    public void Tick()
    {
        if (context.State.Witness is not { } keys || !bank.IsUp)
        {
            _received.Clear();
            return;
        }

        foreach ((int challenger, Challenge challenge) in _received)
        {
            if (TryAnswer(challenger, challenge, keys))
            {
                _received.Remove(challenger);
            }
        }

        if (replica is { HasCaughtUp: true, Checkpoint: { } checkpoint } && context.Account is not null && IsDue())
        {
            Span<byte> count = stackalloc byte[sizeof(long)];
            BinaryPrimitives.WriteInt64BigEndian(count, ++_count);
            _sent = new Challenge(Hash.Link(keys.Seed, count), Head, checkpoint);
            (_sentMs, _isAnswered, _mayHaveWitness) = (context.NowMs, false, false);
            context.SendToBank(new ToBank.Challenge(_sent));
        }
    }

    public void OnChallenge(int challenger, Challenge challenge)
    {
        // Somebody has come online who could answer a challenge that nobody did.
        _mayHaveWitness |= !_isAnswered;
        if (context.State.Witness is { } keys && !TryAnswer(challenger, challenge, keys)
            && _received.Count < Limits.Members)
        {
            _received[challenger] = challenge;
        }
    }

    public void OnAttestation(int witness, Attestation answer)
    {
        if (_sent is not { } sent || sent.Nonce != answer.Nonce || _isAnswered
            || context.NowMs - _sentMs > AnswerTimeoutMs)
        {
            return;
        }

        _isAnswered = true;
        Hash digest = sent.Digest(context.Ledger.LedgerId, answer.Hash);

        // The holder of the bank's key also has the keys of unclaimed accounts.
        if (witness == context.Id || context.Ledger.Find(witness) is not { IsManaged: false } account
            || !signatures.Verify(account.PublicKey, digest, answer.Signature))
        {
            return;
        }

        Testimony testimony = new(witness, sent.Index, answer.Hash);
        if (answer.Hash != context.Ledger.HashAt(sent.Index))
        {
            Dispute = testimony;
            return;
        }

        Confirmation = testimony;
        Dispute = Dispute?.Witness == witness ? null : Dispute;
    }

    private bool IsDue()
    {
        if (_sent is null)
        {
            return true;
        }

        bool hasNews = _sent.Index != Head || _sent.Checkpoint != replica.Checkpoint
            || (_mayHaveWitness && !_isAnswered);
        return context.NowMs - _sentMs >= (hasNews ? PeriodMs : UnchangedPeriodMs);
    }

    private bool TryAnswer(int challenger, Challenge challenge, WitnessKeys keys)
    {
        bool isSettled = challenge.Index <= Head;
        if (isSettled)
        {
            Hash hash = context.Ledger.HashAt(challenge.Index);
            Signature signature = keys.Sign(challenge.Digest(context.Ledger.LedgerId, hash));
            context.SendToBank(new ToBank.Attest(challenger, new Attestation(challenge.Nonce, hash, signature)));
        }

        // After the answer, because an alarm stops this client.
        if (challenge.Checkpoint is var (index, signed, _) && index <= Head && signed != context.Ledger.HashAt(index)
            && !replica.IsAlarmed)
        {
            replica.OnPeerCheckpoint(challenger, challenge.Checkpoint);
            return true;
        }

        return isSettled;
    }
}
