using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Client;

/// <summary>A client's copy of the ledger. It fetches missing blocks, verifies and settles those that are durable at
/// the bank, keeps the bank's checkpoints, and raises the alarm on a contradiction. It needs no view.</summary>
/// <param name="paid">Called for each transfer as it settles.</param>
/// <param name="advanced">Called with the last token after blocks have settled.</param>
internal sealed class Replica(
    ClientContext context, ISignatureScheme signatures, Action<Block.Payment, long, Hash> paid, Action<Token> advanced)
{
    private const long StoreCheckpointEveryMs = 1_000;
    private const string Rewritten = "the bank's ledger differs from what it had on disk before";

    // Enough for one page to arrive while another settles.
    private const int MaxUnsettled = 2 * Limits.FetchBlocks;

    private readonly List<Transfer> _received = [];
    private Money? _balanceAfterReceived;
    private JoinAccepted? _unproven;
    private Checkpoint? _checkpointAhead;
    private Checkpoint? _checkpointEarly;
    private long _checkpointStored = context.State.Checkpoint?.Index ?? -1;
    private long _nextCheckpointMs;
    private long? _firstHead;
    private long _knownBeforeLink;
    private BlockRef? _coveringHead;
    private int _links;
    private long _peerFetches;
    private bool _hasAskedBank;
    private long _fetchTarget;
    private bool _hasYielded;

    public LedgerChain Chain { get; } = new(context.Ledger, signatures);

    public CatchUp CatchUp { get; } = new(context.State.DelayMs);

    public PageCheckpoints Pages => field ??= new(context, Chain, signatures);

    /// <summary>The latest checkpoint that agrees with the settled blocks.</summary>
    public Checkpoint? Checkpoint { get; private set; } = context.State.Checkpoint;

    /// <summary>Whether it has found a contradiction. The client then stops for good.</summary>
    public bool IsAlarmed { get; private set; }

    /// <summary>Whether it has every block that was durable when the current link to the bank came up.</summary>
    public bool HasCaughtUp => Chain.SettledCount > _firstHead;

    /// <summary>How many blocks the bank has at least. What was known before a new link counts until that link reports
    /// its head, so that reconnecting does not make a partial copy look complete. It is for reports: no protocol rule
    /// may depend on it.</summary>
    public long KnownCount => Math.Max(CatchUp.Durable.Index + 1, _firstHead is null ? _knownBeforeLink : 0);

    /// <summary>Whether it knows of a durable block that it has not settled.</summary>
    public bool IsBehind => CatchUp.Durable.Index >= Chain.SettledCount;

    /// <summary>Whether it lacks so many blocks that the bank keeps it out of the view (the catch-up-first rule).
    /// </summary>
    public bool IsFarBehind => CatchUp.Durable.Index - Chain.SettledCount >= Limits.PushedBlocks;

    /// <summary>Whether the bank's history includes this chain. After a reconnect the bank must show that again,
    /// because a restored one may have reused the numbers of views and accounts.</summary>
    public bool IsConfirmedByBank => _links <= 1 || IsCoveredByBank;

    /// <summary>Whether the bank has shown on this link that its history includes this chain.</summary>
    public bool IsCoveredByBank => _coveringHead is { } head && Ledger.Holds(head);

    private LedgerState Ledger => context.Ledger;

    private StalledDownload Stall => field ??= new(Ledger, CatchUp);

    /// <summary>Whether the block that records a view is settled.</summary>
    public bool Holds(ViewInfo view) => Chain.SettledCount > view.Index;

    /// <summary>Places a request's blocks in timestamp order. They are provisional until they are durable.</summary>
    public void Insert(int epoch, Token token, IReadOnlyList<Transfer> transfers, Applied applied)
    {
        Chain.Insert(
            Block.Payment.OfRequest(
                epoch, token, transfers, applied.Outcomes, applied.Signature, applied.BookedMs, Ledger.Format),
            applied.FirstIndex);
        if (Chain.Rehashed.Count > 0)
        {
            context.Tell(new ClientEvent.Reordered(token, applied.FirstIndex, Chain.Rehashed));
        }
    }

    /// <summary>Forgets what an earlier link reported: the bank may have been restored from a backup since.</summary>
    public void OnBankConnected()
    {
        _knownBeforeLink = KnownCount;
        CatchUp.Forget();
        Pages.OnBankConnected();
        (_firstHead, _coveringHead) = (null, null);
        _links++;
    }

    public void OnDurable(long index, Hash hash)
    {
        _firstHead ??= index;
        _coveringHead ??= index >= Ledger.Count - 1 ? new BlockRef(index, hash) : null;
        CatchUp.Learn(index, hash);
        if (Verify(index, hash, Checkpoint, Rewritten))
        {
            TrySettle();
        }
    }

    /// <summary>Takes a checkpoint from the bank.</summary>
    public void OnCheckpoint(Checkpoint checkpoint)
    {
        // A new client cannot verify it yet, but needs it to prove its account to a restored bank.
        _checkpointEarly = Ledger.Count == 0 ? checkpoint : null;
        if (Ledger.Count > 0 && IsAuthentic(checkpoint))
        {
            _checkpointAhead = checkpoint;
            OnDurable(checkpoint.Index, checkpoint.Hash);
            Adopt(_checkpointAhead);
        }
    }

    /// <summary>Takes the checkpoint that was requested for a page.</summary>
    public void OnPageCheckpoint(Checkpoint? checkpoint)
    {
        if (Pages.TryAccept(checkpoint, _unproven) && Verify(checkpoint!.Index, checkpoint.Hash, Checkpoint, Rewritten))
        {
            TrySettle();
        }
    }

    public void Resume()
    {
        _hasYielded = false;
        TrySettle();
    }

    /// <summary>The heads rule: two hashes for one index, both signed by the bank, prove that it keeps two ledgers.
    /// </summary>
    public void OnPeerCheckpoint(int peer, Checkpoint checkpoint)
    {
        if (checkpoint == Checkpoint || !IsAuthentic(checkpoint))
        {
            return;
        }

        if (checkpoint.Index >= Chain.SettledCount)
        {
            CatchUp.Add(checkpoint.Index, checkpoint.Hash);
        }
        else
        {
            Verify(
                checkpoint.Index, checkpoint.Hash, checkpoint, $"the bank has signed another ledger for client {peer}");
        }
    }

    /// <summary>Checks the answer to a join now, and again as blocks settle, until they prove it.</summary>
    /// <returns>False if they contradict it, which raises the alarm.</returns>
    public bool Expect(JoinAccepted answer)
    {
        Evidence? evidence = JoinClaim.Refute(answer, context.State);
        _unproven = Ledger.HasKey(context.State.PublicKey) ? null : answer;
        if (evidence is not null)
        {
            Alarm(evidence);
            return false;
        }

        if (_unproven is not null)
        {
            // With a false number, no link comes up and no view is installed, so nothing else would start a fetch.
            CatchUp.Learn(answer.View.Index, answer.View.Hash);
        }

        return true;
    }

    /// <summary>Raises the alarm if an announced view differs from its settled block.</summary>
    /// <returns>False if it did, or if the chain has a later view, which the bank has yet to announce.</returns>
    public bool VerifyView(ViewInfo view)
    {
        string explanation = $"the bank's view {view.Epoch} is based on a different ledger from the one settled here";
        if (!Verify(view.Index, view.Hash, Checkpoint, explanation) || Ledger.ViewIndex > view.Index)
        {
            return false;
        }

        if ((view.Index, view.Epoch, view.Clock) == (Ledger.ViewIndex, Ledger.Epoch, Ledger.ViewToken.Clock)
            && view.Members.Select(member => member.Id).SequenceEqual(Ledger.Members))
        {
            return VerifyClock();
        }

        Alarm(new Evidence(
            view.Index, view.Hash, view.Hash, null, $"the bank announced a view {view.Epoch} that its ledger lacks"));
        return false;
    }

    /// <summary>Raises the alarm if the block at an index is settled with another hash.</summary>
    /// <returns>False if it did.</returns>
    public bool Verify(long index, Hash hash, Checkpoint? proof, string explanation)
    {
        bool differs = index < Chain.SettledCount && Ledger.HashAt(index) != hash;
        if (differs)
        {
            Alarm(new Evidence(index, Ledger.HashAt(index), hash, proof, explanation));
        }

        return !differs;
    }

    public void Alarm(Evidence evidence)
    {
        IsAlarmed = true;
        context.Tell(new ClientEvent.Alarm(evidence));
    }

    /// <summary>Settles the provisional blocks that are known to be durable.</summary>
    public void TrySettle()
    {
        (long index, Hash hash) = CatchUp.DurableWithin(Chain.SettledCount + Chain.Provisional.Count);

        // A peer can show the checkpoint of a receipt, which may be inside a request or a view change.
        while (index >= Chain.SettledCount && CatchUp.IsFromPeer(index) && !Chain.EndsGroup(index))
        {
            (index, hash) = CatchUp.DurableWithin(index);
        }

        SettleUpTo(index, hash);
        if (Pages.Current is not { } page)
        {
            return;
        }

        SettleUpTo(page.Index, page.Hash);
        if (!_hasYielded || page.Index < Chain.SettledCount)
        {
            Pages.OnApplied();
            Adopt(page);
        }
    }

    /// <param name="members">Who can supply blocks if the bank does not.</param>
    public void TryFetch(IReadOnlyList<MemberInfo> members)
    {
        bool hasEnough = _hasYielded
            && Chain.ContiguousCount > Math.Min(CatchUp.Durable.Index, Chain.SettledCount + MaxUnsettled);
        if (context.Id > 0 && !hasEnough && CatchUp.IsDue(Chain.SettledCount, context.NowMs))
        {
            // Followers can rarely dial each other, so they return to the bank after each member.
            MemberInfo[] others = [.. members.Where(member => member.Id != context.Id)];
            Fetch(context.State.Follows && others.Length > 0 ? [others[_peerFetches % others.Length]] : others);
        }
    }

    public void OnFetched(ClientInput.Fetched fetched)
    {
        bool isFromBank = CatchUp.InFlight && _hasAskedBank;
        if (isFromBank && fetched.From == Stall.CompareFrom)
        {
            CompareSettled(fetched);
            return;
        }

        if (CatchUp.InFlight && !_hasAskedBank)
        {
            // Nothing would ever show that a member has invented blocks beyond the bank's last one.
            int known = (int)Math.Clamp(CatchUp.Durable.Index + 1 - fetched.From, 0, fetched.Blocks.Count);
            fetched = fetched with { Blocks = [.. fetched.Blocks.Take(known)] };
        }

        bool helped = Chain.Replace(fetched.From, fetched.Blocks);
        if (!helped && fetched.Blocks.Count > 0 && fetched.From > Chain.SettledCount)
        {
            // They do not fit the provisional blocks here, which may be wrong: start again after the settled ones.
            Chain.DropProvisional();
        }

        TrySettle();

        // If the same blocks came another way meanwhile, the source is not to blame.
        bool hasProgressed = helped ? Chain.ContiguousCount > fetched.From : Chain.SettledCount > fetched.From;
        CatchUp.Finished(hasProgressed && !IsAlarmed, context.NowMs);
        if (helped)
        {
            CatchUp.Hurry();
        }

        if (!isFromBank)
        {
            return;
        }

        if (hasProgressed)
        {
            Pages.OnPage(isLast: Chain.ContiguousCount > _fetchTarget);
            return;
        }

        Stall.OnMiss(fetched, Checkpoint);
        if (fetched.Blocks.Count > 0)
        {
            Pages.OnMismatch();
        }
    }

    /// <summary>Takes blocks that the bank sent unasked. Like fetched ones, they settle only under a durable hash.
    /// </summary>
    public void OnNewBlocks(FromBank.NewBlocks sent)
    {
        if (Chain.Replace(sent.From, sent.Blocks))
        {
            TrySettle();
        }
    }

    /// <summary>Stores a new checkpoint, at most once a second unless the client is quitting.</summary>
    public void StoreCheckpoint()
    {
        if (Checkpoint is { } checkpoint && checkpoint.Index > _checkpointStored
            && (context.NowMs >= _nextCheckpointMs || context.IsQuitting))
        {
            _nextCheckpointMs = context.NowMs + StoreCheckpointEveryMs;
            _checkpointStored = checkpoint.Index;
            context.Emit(new ClientOutput.StoreCheckpoint(checkpoint));
        }
    }

    private bool IsAuthentic(Checkpoint checkpoint) =>
        checkpoint.IsSignedBy(Ledger.BankKey, Ledger.LedgerId, signatures);

    private bool VerifyClock()
    {
        bool isExhausted = Ledger.LastKey.Token.Clock > ClockRange.Max;
        if (isExhausted && !IsAlarmed)
        {
            Alarm(new Evidence(
                Ledger.Count - 1, Ledger.Head, Ledger.Head, null, "the bank's ledger has exhausted the Lamport clock"));
        }

        return !isExhausted;
    }

    private void Fetch(MemberInfo[] others)
    {
        int source = CatchUp.Start([.. others.Select(member => member.Id)]);
        _peerFetches += source == Limits.Bank ? 0 : 1;
        string endpoint = Array.Find(others, member => member.Id == source)?.Endpoint ?? string.Empty;
        (_hasAskedBank, _fetchTarget) = (source == Limits.Bank, CatchUp.Durable.Index);
        long from = _hasAskedBank && Stall.CompareFrom is { } settled ? settled : Chain.ContiguousCount;
        context.Emit(new ClientOutput.Fetch(source, endpoint, from));
    }

    private void CompareSettled(ClientInput.Fetched fetched)
    {
        if (Stall.Compare(fetched) is { } other)
        {
            Verify(other.Index, other.Hash, Checkpoint, Rewritten);
        }

        CatchUp.Finished(helped: true, context.NowMs);
    }

    private void SettleUpTo(long index, Hash hash)
    {
        if (index < Chain.SettledCount || IsAlarmed || _hasYielded)
        {
            return;
        }

        if (context.State.SettleBlocks is { } count && Chain.FindPause(new BlockRef(index, hash), count) is { } pause)
        {
            (index, hash, _hasYielded) = (pause.Index, pause.Hash, true);
            context.Emit(new ClientOutput.Yield());
        }

        switch (Settle(index, hash))
        {
            case SettleResult.ProvisionalWrong:
                // A member's release contradicts the bank's disk, so the blocks must be fetched.
                Chain.DropProvisional();
                CatchUp.Hurry();
                break;
            case SettleResult.Invalid:
                Alarm(new Evidence(
                    Chain.SettledCount, Ledger.Head, hash, null,
                    $"block {Chain.SettledCount} of the bank breaks a rule of the ledger: {Chain.Fault}"));
                break;
            case SettleResult.Settled:
                CatchUp.Progressed(Chain.SettledCount);
                Stall.OnSettled();
                Adopt(_checkpointAhead);
                if (_checkpointEarly is { } early)
                {
                    OnCheckpoint(early);
                }

                break;
        }
    }

    private SettleResult Settle(long index, Hash hash)
    {
        long from = Chain.SettledCount;
        List<Block> blocks = [];
        List<Hash> hashes = [];
        SettleResult result = Chain.Settle(index, hash, (block, at, itsHash) =>
        {
            if (at == from)
            {
                blocks.Capacity = hashes.Capacity = (int)(index - from + 1);
            }

            blocks.Add(block);
            hashes.Add(itsHash);
            Report(block, at);
            if (block is Block.Payment payment)
            {
                paid(payment, at, itsHash);
            }
        });
        if (blocks.Count > 0)
        {
            Invariant.Holds(from + blocks.Count == Chain.SettledCount, "every block that settles is stored");
            TellReceived(Chain.SettledCount - 1);
            if (context.Account is null)
            {
                // What these blocks mean for the account is no news unless the account is this client's.
                context.Outputs.RemoveAll(
                    output => output is ClientOutput.Tell { Event: ClientEvent.Received or ClientEvent.Affected });
            }

            context.Emit(new ClientOutput.Store(from, blocks, hashes));
            advanced(Ledger.LastKey.Token);
            if (VerifyClock() && _unproven is { } answer)
            {
                Expect(answer);
            }
        }

        return result;
    }

    private void Report(Block block, long index)
    {
        if (block is Block.Payment payment && payment.Key.Token.Client == context.Id)
        {
            // Earlier income may have made this transfer possible, so it is reported first.
            TellReceived(index - 1);
        }
        else if (block.Movement is (var received, Outcome.Success) && received.To == context.Id)
        {
            _received.Add(received);
            _balanceAfterReceived = Ledger.Find(context.Id)?.Balance;
            if (_received.Count == Limits.FetchBlocks)
            {
                TellReceived(index);
            }
        }
        else if (block is Block.Payment { Transfer: { Terms.Format: >= Block.MandateFormat } transfer } other
            && other.Outcome == Outcome.Success && other.AffectedAccounts.Contains(context.Id))
        {
            TellReceived(index - 1);
            context.Tell(new ClientEvent.Affected(index, transfer));
        }
    }

    private void TellReceived(long index)
    {
        if (_received.Count > 0)
        {
            context.Tell(new ClientEvent.Received(index, [.. _received]) { Balance = _balanceAfterReceived });
            _received.Clear();
        }
    }

    private void Adopt(Checkpoint? checkpoint)
    {
        if (checkpoint is { } ahead && ahead.Index < Chain.SettledCount && !IsAlarmed
            && ahead.Index > (Checkpoint?.Index ?? -1) && ahead.Hash == Ledger.HashAt(ahead.Index))
        {
            Checkpoint = ahead;
            StoreCheckpoint();
        }
    }
}
