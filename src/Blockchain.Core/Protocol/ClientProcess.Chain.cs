using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol;

/// <content>The chain: settled as far as the bank's disk holds it, fetched where blocks are missing.</content>
public sealed partial class ClientProcess
{
    private void OnDurable(long index, Hash hash)
    {
        _catchUp.Learn(index, hash);
        if (index < Chain.SettledCount && Ledger.HashAt(index) != hash)
        {
            Alarm(
                index, Ledger.HashAt(index), hash, _checkpoint,
                "the bank's ledger differs from what it had on disk before");
            return;
        }

        TrySettle();
    }

    private void TrySettle()
    {
        (long index, Hash hash) = _catchUp.DurableWithin(Chain.SettledCount + Chain.Provisional.Count);
        if (index < Chain.SettledCount || Phase == ClientPhase.Stopped)
        {
            return;
        }

        switch (Settle(index, hash))
        {
            case SettleResult.ProvisionalWrong:
                // A member's release contradicts the bank's disk, so the blocks must be fetched.
                Chain.DropProvisional();
                _catchUp.Hurry();
                break;
            case SettleResult.Invalid:
                Alarm(
                    Chain.SettledCount, Ledger.Head, hash, null,
                    $"block {Chain.SettledCount} of the bank breaks a rule of the ledger: {Chain.Fault}");
                break;
            case SettleResult.Settled:
                _catchUp.Progressed(Chain.SettledCount);
                AdoptCheckpoint();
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
            OnSettled(block, at, itsHash);
        });
        if (blocks.Count > 0)
        {
            TellReceived(Chain.SettledCount - 1);
            Emit(new ClientOutput.Store(from, blocks, hashes));
            _mutex?.Settle(Ledger.LastKey.Token);
            _clock.Witness(Ledger.LastKey.Token.Clock);
        }

        return result;
    }

    private void OnSettled(Block block, long index, Hash hash)
    {
        // The client that asks is the one that pays, so all other requests carry other clients' transfers.
        if (block is not Block.Payment payment || payment.Key.Token.Client != Id)
        {
            if (block.Movement is (var received, Outcome.Success) && received.To == Id)
            {
                _received.Add(received);
                if (_received.Count == Limits.FetchBlocks)
                {
                    TellReceived(index);
                }
            }

            return;
        }

        // What came in before it may have made it possible.
        TellReceived(index - 1);
        Transfer transfer = payment.Transfer;
        if (_intents.Settle(transfer.Id, out bool isUntold))
        {
            if (isUntold)
            {
                Tell(new ClientEvent.Accepted(transfer));
            }

            Emit(new ClientOutput.ForgetIntent(transfer.Id));
            Tell(new ClientEvent.Settled(index, hash, payment, Ledger.Find(Id)!.Balance));
        }
    }

    private void TellReceived(long index)
    {
        if (_received.Count > 0)
        {
            Tell(new ClientEvent.Received(index, [.. _received]));
            _received.Clear();
        }
    }

    private void TryFetch()
    {
        if (Id > 0 && _catchUp.IsDue(Chain.SettledCount, _nowMs))
        {
            MemberInfo[] others = [.. (_target ?? View)?.Members.Where(member => member.Id != Id) ?? []];
            int source = _catchUp.Start([.. others.Select(member => member.Id)]);
            string endpoint = Array.Find(others, member => member.Id == source)?.Endpoint ?? string.Empty;
            Emit(new ClientOutput.Fetch(source, endpoint, Chain.ContiguousCount));
        }
    }

    private void OnFetched(ClientInput.Fetched fetched)
    {
        // A long ledger comes in pages. One that ends before the last durable block settles nothing yet; the next page
        // continues behind it.
        bool helped = Chain.Replace(fetched.From, fetched.Blocks);
        if (!helped && fetched.Blocks.Count > 0 && fetched.From > Chain.SettledCount)
        {
            // They do not fit the provisional blocks here, which may be wrong: start again behind the settled ones.
            Chain.DropProvisional();
        }

        TrySettle();
        _catchUp.Finished(helped && Phase != ClientPhase.Stopped && Chain.ContiguousCount > fetched.From, _nowMs);
        if (helped)
        {
            _catchUp.Hurry();
        }
    }

    private void OnCheckpoint(Checkpoint checkpoint)
    {
        // A new client cannot verify it yet, but needs it to prove its account to a restored bank.
        _checkpointEarly = Ledger.Count == 0 ? checkpoint : null;
        if (Ledger.Count > 0 && checkpoint.IsSignedBy(Ledger.BankKey, Ledger.LedgerId, _signatures))
        {
            _checkpointAhead = checkpoint;
            OnDurable(checkpoint.Index, checkpoint.Hash);
            AdoptCheckpoint();
        }
    }

    /// <summary>Takes over the latest checkpoint once the settled blocks reach it.</summary>
    private void AdoptCheckpoint()
    {
        if (_checkpointAhead is { } ahead && ahead.Index < Chain.SettledCount && Phase != ClientPhase.Stopped
            && ahead.Index > (_checkpoint?.Index ?? -1) && ahead.Hash == Ledger.HashAt(ahead.Index))
        {
            _checkpoint = ahead;
            StoreCheckpoint();
        }
    }

    private void StoreCheckpoint()
    {
        if (_checkpoint is { } checkpoint && checkpoint.Index > _checkpointStored
            && (_nowMs >= _nextCheckpointMs || _leaveWanted))
        {
            _nextCheckpointMs = _nowMs + CheckpointEveryMs;
            _checkpointStored = checkpoint.Index;
            Emit(new ClientOutput.StoreCheckpoint(checkpoint));
        }
    }
}
