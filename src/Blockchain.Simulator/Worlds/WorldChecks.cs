using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Simulator.Worlds;

/// <summary>What must always hold, asked after every step. Each check costs no more than what the step
/// changed.</summary>
public sealed class WorldChecks(World world)
{
    private readonly ExclusionCheck _exclusion = new();

    // Clients that could not prove their account to a bank that had lost a reinvitation, or too many key changes.
    private readonly HashSet<SimulatedClient> _unidentified = [];
    private ReplayCheck _ordered = new();
    private ReplayCheck _durable = new();
    private bool _isIdle;
    private long _largestLeapMs;

    // That of the bank's last step, also while the bank is down.
    private LedgerState? _ledger;

    /// <summary>Set while a stream of one-shot members runs.</summary>
    public WaitingCheck? Waiting { get; set; }

    public Histories History { get; } = new();

    public RecoveryCheck Recovery => field ??= new(world, History);

    /// <summary>The replay of the durable ledger.</summary>
    public ReplayCheck Durable => _durable;

    /// <summary>Whether the bank forks or lies on purpose. The checks of that epilogue replace all others.</summary>
    public bool IsBankDishonest { get; private set; }

    /// <summary>Whether anyone has raised an alarm since then.</summary>
    public bool IsBankExposed { get; private set; }

    /// <summary>Set once the bank has begun to lie.</summary>
    public DeceptionCheck? Deception { get; set; }

    private int? LiarId => world.Liar is { } liar ? _ledger?.FindNamed(liar.Name)?.Id : null;

    /// <summary>The bank is about to start with what its disk has.</summary>
    public void BankStarts(BankDisk disk)
    {
        if (IsBankDishonest)
        {
            return;
        }

        if (!Recovery.IsBehind && disk.Count < History.Count)
        {
            throw new ViolationException(
                "durability", $"{History.Count} blocks were durable, {disk.Count} are there after the restart");
        }

        _ordered = new ReplayCheck();
        for (int i = 0; i < disk.Count; i++)
        {
            _ordered.Append(disk[i], i, null);
        }

        _durable = new ReplayCheck();
        _isIdle = disk.Count > 0 && disk.MembersAt(disk.Count).Count == 0;
        _exclusion.NewView(0);
        Recovery.OnBankStarted();
        BankCommitted(disk);
    }

    /// <summary>The bank is about to fork on purpose.</summary>
    public void ExpectFork() => IsBankDishonest = true;

    /// <summary>The bank's disk has more.</summary>
    public void BankCommitted(BankDisk disk)
    {
        for (int i = _durable.Hashes.Count; i < disk.Count && !IsBankDishonest; i++)
        {
            _durable.Append(disk[i], i, null);
            if (i < History.Count && !History.IsCurrent(i, _durable.Hashes[i]))
            {
                if (!Recovery.HasForked)
                {
                    throw new ViolationException("durability", $"block {i} was durable and is another one now");
                }

                History.Fork(i, world.Schedule.Now);
            }

            if (i == History.Count)
            {
                History.Append(disk[i], _durable.Hashes[i]);
                world.Succession.OnDurable(disk[i]);
            }
        }

        _durable.CheckConservation();
        Recovery.OnCommitted(disk);
    }

    /// <summary>The bank is about to make a step. An order that the ledger refuses gives it no reason to write.
    /// </summary>
    public void BeforeBankStep(LedgerState ledger, BankInput input)
    {
        bool isCall = input switch
        {
            BankInput.Book book => ledger.Check(book.Order) == LedgerFault.None,
            BankInput.BookDeposits list => ledger.Check(list.Deposits[0]) == LedgerFault.None,
            BankInput.Import import => ledger.CanImport(import.Accounts),
            _ => input is BankInput.Join or BankInput.ChangeKey or BankInput.Reinvite or BankInput.RecordTime
                or BankInput.Received { Message: ToBank.Hello },
        };
        _isIdle &= !isCall;
        _ledger = ledger;
        _largestLeapMs = Math.Max(_largestLeapMs, world.Bank.WallClockErrorMs);
        if (input is BankInput.Received { Message: ToBank.Hello hello, Client: var client })
        {
            Recovery.OnHello(ledger.Find(client)!, hello);
        }
        else if (input is BankInput.Join { Request.PublicKey: var key })
        {
            _unidentified.UnionWith(world.Clients.Where(each => each.Key == key && !Recovery.CanIdentify(each)));
        }
        else if (input is BankInput.Fetched fetched)
        {
            Recovery.OnFetched(fetched.Blocks);
        }
    }

    /// <summary>The bank has made a step.</summary>
    public void AfterBankStep(SimulatedBank host, IReadOnlyList<BankOutput> outputs)
    {
        if (_isIdle && outputs.Any(output => output is BankOutput.Persist))
        {
            throw new ViolationException("write gate", "the bank wrote although no client or valid order had arrived");
        }

        if (IsBankDishonest)
        {
            IsBankExposed |= outputs.Any(output => output is BankOutput.Tell { Event: BankEvent.Alarm });
            return;
        }

        foreach (BankOutput output in outputs)
        {
            CheckRevocation(host.Process!, output);
            if (output is BankOutput.Persist persist)
            {
                Ordered(persist, outputs.OfType<BankOutput.Tell>().Select(each => each.Event)
                    .OfType<BankEvent.Restored>().FirstOrDefault(each => each.From == persist.From)?.Client);
            }
            else if (output is BankOutput.Tell tell)
            {
                Told(tell.Event);
            }
            else if (output is BankOutput.Send { Message: FromBank.Receipt receipt })
            {
                Answered(receipt);
            }
            else if (output is BankOutput.RefuseJoin { Reason: JoinRefusal.Full })
            {
                world.Coverage.Count(Happening.FullView);
            }
        }

        BankProcess bank = host.Process!;
        if (bank.Ledger.Count != _ordered.Hashes.Count || bank.DurableCount > host.Disk.Count)
        {
            throw new ViolationException(
                "bank's ledger",
                $"it has {bank.Ledger.Count} blocks, {bank.DurableCount} of them durable; persisted were "
                + $"{_ordered.Hashes.Count}, flushed {host.Disk.Count}");
        }
    }

    /// <summary>A client has made a step.</summary>
    public void AfterClientStep(SimulatedClient host, IReadOnlyList<ClientOutput> outputs)
    {
        if (IsBankDishonest)
        {
            IsBankExposed |= outputs.Any(output => output is ClientOutput.Tell
            {
                Event: ClientEvent.Alarm or ClientEvent.JoinRefused { Reason: JoinRefusal.Forked },
            });
            Deception?.AfterClientStep(host, outputs);
            return;
        }

        ClientProcess client = host.Process!;
        long count = client.Ledger.Count;
        if (count > host.SettledSeen)
        {
            host.SettledSeen = count;
            Settled(host, count, client.Ledger.Head);
        }

        foreach (ClientOutput output in outputs)
        {
            if (output is ClientOutput.Tell { Event: ClientEvent.Accepted { Transfer: var transfer } })
            {
                Accepted(host, client, transfer);
            }
            else if (output is ClientOutput.Tell tell)
            {
                Told(host, client, tell.Event);
            }
        }
    }

    /// <summary>Checks a balance that the bank gave out.</summary>
    /// <returns>Whether the read must be linearizable. A bank cannot know that a copy is old unless it is told.
    /// </returns>
    public bool BalanceRead(int account, long? seen, long blocks)
    {
        bool isRestoring = world.Bank.Process is { Policy.AwaitsAllAccounts: true, IsReady: false };
        if (IsBankDishonest || (Recovery.IsBehind && !isRestoring))
        {
            return false;
        }

        if (blocks == _durable.Hashes.Count && seen != _durable.Balance(account))
        {
            throw new ViolationException(
                "read", $"account {account} shows {seen}, the durable ledger gives {_durable.Balance(account)}");
        }

        return true;
    }

    private static void CheckRevocation(BankProcess bank, BankOutput output)
    {
        if (output is BankOutput.Send { Message: FromBank.Durable or FromBank.Receipt or FromBank.NewBlocks } send
            && send.Client is var client
            && bank.Ledger.Find(client) is { IsClosed: true, Name: var name } && bank.Policy.Revoked.Contains(name))
        {
            throw new ViolationException("revocation", $"the bank still reports new blocks to {name}");
        }
    }

    /// <summary>What is settled was compared with what is durable at the bank before.</summary>
    private static void Accepted(SimulatedClient host, ClientProcess client, Transfer transfer)
    {
        if (!host.Disk.Keeps(transfer.Id) && !client.Ledger.TryFind(transfer.Id, out _, out _))
        {
            throw new ViolationException(
                "disk first", $"client {host.Id} says that it took {transfer.Id}, which no disk has");
        }
    }

    /// <summary>Whether a liar has a say in the bank's current view.</summary>
    private bool LiarInView() => LiarId is { } liar && _ordered.Members.Contains(liar);

    private void Answered(FromBank.Receipt receipt)
    {
        if (receipt.RecordedToken != receipt.Token
            || receipt.FirstIndex < _ordered.Hashes.Count - receipt.Outcomes.Count)
        {
            world.Coverage.Count(Happening.Deduplicated);
        }
    }

    /// <param name="supplier">The client from which the blocks were recovered; null for the bank's own.</param>
    private void Ordered(BankOutput.Persist persist, int? supplier)
    {
        for (int i = 0; i < persist.Blocks.Count; i++)
        {
            Block block = persist.Blocks[i];
            _ordered.Append(block, persist.From + i, persist.Hashes[i]);
            long leapMs = world.Liar?.Liar?.Fabricator.HasConfirmedLeap == true ? _largestLeapMs : 0;
            if (block.BookedMs > world.UnixMs + Math.Max(leapMs, FaultInjector.DayMs))
            {
                throw new ViolationException("booking time", $"block {persist.From + i} is dated years ahead");
            }

            bool isInvented = supplier is not null && !History.WasDurable(persist.Hashes[i]);
            if (isInvented)
            {
                Recovery.OnInvented(block, supplier == LiarId ? LiarId : null);
            }

            CheckOverwrite((int)persist.From + i, isRecovered: supplier is not null);
            if (supplier is null || isInvented)
            {
                CheckSuspension(block);
            }

            OperationCounts.Count(block, world);
            if (block is Block.View view)
            {
                _exclusion.NewView(view.Epoch);
            }
        }

        if (supplier is null)
        {
            Recovery.OnWritten();
        }

        if (!_ordered.IsWhole)
        {
            throw new ViolationException("atomicity", "the bank stored part of a request or view change");
        }
    }

    private void CheckOverwrite(int index, bool isRecovered)
    {
        if (index > 0 && index < History.Count && History.IsCurrent(index - 1, _ordered.Hashes[index - 1])
            && !History.IsCurrent(index, _ordered.Hashes[index]))
        {
            Recovery.OnOverwritten(index, _ordered.Hashes[index], isRecovered);
        }
    }

    private void CheckSuspension(Block block)
    {
        if (world.Bank.Process is { } bank
            && block is Block.Payment { Outcome: Outcome.Success, Transfer: var paid }
            && bank.Ledger.Find(paid.Terms is TransferTerms.Collection ? paid.From : paid.Signer) is { } payer
            && world.Bank.Disk.Policy.Suspended.Contains(payer.Name))
        {
            throw new ViolationException("suspension", $"{payer.Name} paid {paid.Id} while suspended");
        }
    }

    private void Told(BankEvent told)
    {
        switch (told)
        {
            case BankEvent.Ordered ordered:
                Count(ordered);
                if (!LiarInView())
                {
                    _exclusion.Ordered(ordered.Token);
                }

                break;
            case BankEvent.Refused refused:
                Refused(refused);
                break;
            case BankEvent.ViewMade made:
                world.Coverage.Count(Happening.View);
                world.Users.ViewMade(made.View);
                Waiting?.OnView(made.View);
                break;
            case BankEvent.Restored restored:
                world.Coverage.Count(Happening.RollbackRepaired);
                world.Coverage.Count(
                    Happening.RestoreFromFollower, world.Bank.Process!.IsFollowing(restored.Client) ? 1 : 0);
                break;
            case BankEvent.Alarm alarm:
                Recovery.OnAlarm(alarm);
                break;
        }
    }

    private void Count(BankEvent.Ordered ordered)
    {
        int paid = ordered.Outcomes.Count(outcome => outcome == Outcome.Success);
        world.Coverage.Count(Happening.Success, paid);
        world.Coverage.Count(Happening.Abort, ordered.Outcomes.Count - paid);
        world.Coverage.Count(Happening.Batch, ordered.Outcomes.Count > 1 ? 1 : 0);
    }

    private void Refused(BankEvent.Refused refused)
    {
        if (refused.Reason == Refusal.Epoch)
        {
            world.Coverage.Count(Happening.Fence);
        }

        bool lied = refused.Client == LiarId || LiarInView()
            || (world.Liar is not null && refused.Reason == Refusal.Conflict);
        if (!lied && refused.Reason is Refusal.Stale or Refusal.BadSignature or Refusal.Conflict or Refusal.Malformed)
        {
            throw new ViolationException(
                $"{refused.Reason} never fires inside a view".ToLowerInvariant(),
                $"the bank refused {refused.Token} of client {refused.Client}")
            {
                Code = $"refused-{refused.Reason}".ToLowerInvariant(),
                Tokens = [refused.Token],
            };
        }
    }

    private void Told(SimulatedClient host, ClientProcess client, ClientEvent told)
    {
        switch (told)
        {
            case ClientEvent.Entered entered:
                world.Coverage.Count(Happening.Entered);
                if (IsInHonestView(client))
                {
                    _exclusion.Entered(client.View!.Epoch, entered.Token);
                }

                break;
            case ClientEvent.SentAhead sent when IsInHonestView(client):
                world.Coverage.Count(Happening.SentAhead);
                _exclusion.SentAhead(client.View!.Epoch, sent.Token);
                break;
            case ClientEvent.Left left:
                _exclusion.Left(left.Token);
                break;
            case ClientEvent.Installed installed when client.Ledger.Count <= installed.View.Index
                && world.Options.Rules.HasFlag(ProtocolRules.Catchup):
                throw new ViolationException(
                    "catch-up",
                    $"client {host.Id} installed {installed.View} with {client.Ledger.Count} blocks settled");
            case ClientEvent.JoinRefused { Reason: var reason } when !IsJustified(reason, host):
                Suspicious(host, $"it stopped, because its join was refused: {reason}");
                break;
            case ClientEvent.Held { State: HoldState.PaidElsewhere } when world.Users.MayHavePaidElsewhere(host):
                break;
            case ClientEvent.Held { Transfer: var held } when client.Ledger.Holds(host.Disk.Anchors[held.Id]):
            case ClientEvent.Held when !Recovery.HasForked:
                Suspicious(host, "it holds a transfer that belongs to its history");
                break;
            case ClientEvent.Alarm alarm when !HasSeenFork(client, alarm.Evidence):
                Suspicious(host, alarm.Evidence.Explanation);
                break;
        }
    }

    private bool IsInHonestView(ClientProcess client) =>
        !LiarInView() && _ordered.Hashes.ElementAtOrDefault((int)client.View!.Index) == client.View.Hash;

    private bool HasSeenFork(ClientProcess client, Evidence evidence) => Recovery.HasForked
        && (Recovery.IsBehind || !History.IsCurrent(client.Ledger) || History.WasDropped(evidence.Other));

    private bool IsJustified(JoinRefusal reason, SimulatedClient host) => reason switch
    {
        JoinRefusal.Revoked or JoinRefusal.InvalidKey when world.Operator.Revoked.Contains(host.Name) => true,

        // A dishonest guardian can replace a key unasked, and the bank refuses the old one before that is durable.
        JoinRefusal.InvalidKey when LiarId is { } liar && _ledger!.FindOwnerEver(host.Key) is { } account
            && account.PublicKey != host.Key && account.Mandate.Guardians.Members.Contains(liar) => true,
        JoinRefusal.InvalidKey or JoinRefusal.NameTaken => world.Succession.IsContested(host) || host.IsSuperseded
            || _unidentified.Contains(host)

            // The bank may have recovered its account only while the join waited.
            || (_ledger!.FindNamed(host.Name) is { } named && !host.Controls(named.Id, named.PublicKey)),
        JoinRefusal.Suspended or JoinRefusal.AdmissionClosed => world.Operator.HasRestricted,
        _ => reason == JoinRefusal.Forked && Recovery.HasForked,
    };

    /// <summary>Only a fork is a reason for an alarm: the bank is honest here, and a liar cannot sign for it.</summary>
    private void Suspicious(SimulatedClient host, string why)
    {
        if (host.Liar is null)
        {
            throw new ViolationException("alarm", $"client {host.Id} ({host.Name}): {why}");
        }
    }

    private void Settled(SimulatedClient host, long count, Hash head)
    {
        bool isDeceived = world.Bank.FaceOf(host.Id) != world.Bank;
        if (!isDeceived && !History.WasDurable(head))
        {
            throw new ViolationException(
                "agreement", $"client {host.Id} has settled {count} blocks with head {head.Short}, never durable");
        }
    }
}
