using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Simulator.Worlds;

/// <summary>An epilogue in which the bank, with its key, falsifies some kinds of answer, and may show one client
/// another history. Users go on paying, new ones join, and they restart a client that has stopped.</summary>
public sealed class DishonestBank(World world, ulong seed)
{
    public const int DurationMs = 12_000;

    private const int MaxNewClients = 2;
    private const int RareAnswerPerMille = 900;

    // A generator of its own leaves the draws of the run before the epilogue untouched.
    private readonly Prng _random = new(seed ^ 0x5EED_BAD_BA4C);
    private readonly Dictionary<string, bool> _liesIn = [];
    private readonly List<FromBank.Attested> _attestations = [];
    private int _perMille;
    private int _newClients;

    /// <summary>The kinds of answer that it has falsified or invented, by type name.</summary>
    public HashSet<string> Falsified { get; } = [];

    private LedgerState Ledger => world.Bank.Process!.Ledger;

    /// <returns>Null if this run has no such epilogue.</returns>
    public DeceptionCheck? TryBegin()
    {
        if (!world.Options.Allowed.HasFlag(Fault.Liar) || world.Options.Rules != ProtocolRules.All
            || !_random.PerMille(200))
        {
            return null;
        }

        world.Note(null, "(the bank begins to lie)");
        world.Checks.ExpectFork();
        world.Checks.Deception = new DeceptionCheck(world);
        _perMille = _random.Pick([30, 200, 700]);
        if (_random.PerMille(400))
        {
            world.Bank.GrowFace(world.Bank.Disk.Copy());
            world.Bank.LieTo(AnyAccount());
            world.Clients.ToList().ForEach(client => client.Links.Break(Limits.Bank, 50));
        }

        UseClients();
        return world.Checks.Deception;
    }

    /// <summary>What a client gets in place of an input.</summary>
    public ClientInput[] Falsify(SimulatedClient client, ClientInput input)
    {
        if (_perMille == 0 || client.Process is not { } process
            || input is not (ClientInput.FromBank or ClientInput.Joined or ClientInput.Fetched
                or ClientInput.FetchedCheckpoint { Checkpoint: not null }))
        {
            return [input];
        }

        object answer = AnswerIn(input);
        _attestations.AddRange(new[] { answer }.OfType<FromBank.Attested>());

        // With only some kinds in each run, clients live long enough to hear the rare ones.
        string kind = answer.GetType().Name;
        if (!(_liesIn.TryGetValue(kind, out bool lies) ? lies : _liesIn[kind] = _random.PerMille(400))
            || !_random.PerMille(answer is FromBank.Admitted ? RareAnswerPerMille : _perMille))
        {
            return [input];
        }

        world.Coverage.Count(Happening.BankLie);
        ClientInput[] told = answer switch
        {
            ClientInput.Joined joined => [Falsify(joined.Answer)],
            ClientInput.Fetched fetched => Falsify(fetched, process),
            ClientInput.FetchedCheckpoint { Checkpoint: { } page } =>
                [new ClientInput.FetchedCheckpoint(Sign(_random.Pick([page.Index, Near(page.Index)]), AnyHash()))],
            FromBank.NewBlocks sent => [.. Falsify(new ClientInput.Fetched(sent.From, sent.Blocks), process).Select(
                lie => lie is ClientInput.Fetched page
                    ? new ClientInput.FromBank(new FromBank.NewBlocks(page.From, page.Blocks))
                    : lie)],
            FromBank.Receipt receipt when _random.PerMille(300) =>
            [
                new ClientInput.FromBank(new FromBank.Suspended([.. Ledger.Accounts.Select(account => account.Id)])),
                new ClientInput.FromBank(new FromBank.Refused(receipt.Token, Refusal.Stale)),
            ],
            _ => [new ClientInput.FromBank(Falsify((FromBank)answer, client))],
        };

        // An honest bank rarely sends these, so they count when they are invented.
        Falsified.UnionWith(told.Select(AnswerIn)
            .Where(each => each is FromBank.Refused or FromBank.Suspended or FromBank.Declined
                or ClientInput.JoinFailed)
            .Select(each => each.GetType().Name).Append(kind));
        return told;
    }

    /// <summary>The join that the bank carries out: it may open a newcomer's account under another name.</summary>
    public JoinRequest Falsify(JoinRequest request)
    {
        if (_perMille == 0 || Ledger.HasKey(request.PublicKey) || !_random.PerMille(300))
        {
            return request;
        }

        Falsified.Add(nameof(JoinRequest));
        return request with { Name = $"not-{request.Name}" };
    }

    /// <summary>The message that the bank acts on: it may apply a request without waiting for its predecessor.
    /// </summary>
    public ToBank Falsify(ToBank message)
    {
        if (_perMille == 0 || message is not ToBank.Apply { Predecessor: not null } apply || !_random.PerMille(500))
        {
            return message;
        }

        Falsified.Add(nameof(ToBank.Apply.Predecessor));
        return apply with { Predecessor = null };
    }

    private static object AnswerIn(ClientInput input) => (input as ClientInput.FromBank)?.Message ?? (object)input;

    private void UseClients() => world.Schedule.After(_random.Between(20, 400), () =>
    {
        SimulatedClient client = _random.Pick(world.Clients);
        if (_newClients < MaxNewClients && _random.PerMille(100))
        {
            _newClients++;
            SimulatedClient newcomer = world.AddClient();
            newcomer.Downloads.PageBlocks = world.PageBlocks;
            newcomer.Start();
        }
        else if (client.Process?.Phase == ClientPhase.Stopped || _random.PerMille(50))
        {
            client.Kill("restarted by its user");
            world.Schedule.After(20, client.Start);
        }
        else
        {
            // Followers send ahead only when several pay at once.
            List<SimulatedClient> payers = _random.PerMille(200) ? [.. world.Clients] : [client];
            payers.FindAll(payer => payer.Process is not null && !world.Followers.OnlyReads(payer.Place))
                .ForEach(PayOrCollect);
        }

        UseClients();
    });

    private void PayOrCollect(SimulatedClient client)
    {
        Money amount = new(_random.Between(1, Math.Max(1, world.Deposit.Minor)));
        ClientInput.Submit order = new(new TransferId(_random.Bits()), AnyAccount(), amount, "", world.UnixMs);
        bool collects = Ledger.Format >= Block.MandateFormat && _random.PerMille(500);
        ClientInput.Submit collection =
            order with { From = order.To, To = client.Id, Terms = new TransferTerms.Collection() };
        world.Users.Submit(client, [collects ? collection : order]);
    }

    private ClientInput Falsify(JoinAccepted answer) => _random.Between(0, 7) switch
    {
        0 => new ClientInput.JoinFailed(_random.Pick(Enum.GetValues<JoinRefusal>())),
        1 => new ClientInput.Joined(answer with { Ledger = AnyHash() }),
        2 => new ClientInput.Joined(answer with { BankKey = SimulatedSignatures.KeyOf("another bank") }),
        3 => new ClientInput.Joined(answer with { LeaseMs = _random.Pick([0, 1, int.MaxValue]) }),
        4 => new ClientInput.Joined(answer with { View = Falsify(answer.View) }),
        _ => new ClientInput.Joined(answer with { Id = AnyAccount() }),
    };

    /// <summary>Changes a payment, and vouches for the resulting chain.</summary>
    private ClientInput[] Falsify(ClientInput.Fetched fetched, ClientProcess client)
    {
        List<Block> blocks = [.. fetched.Blocks];
        int place = blocks.FindLastIndex(block => block is Block.Payment);
        if (place < 0 || fetched.From != client.Ledger.Count)
        {
            return [fetched with { Blocks = [.. blocks.Skip(1)] }];
        }

        Block.Payment paid = (Block.Payment)blocks[place];
        blocks[place] = _random.PerMille(500)
            ? Liar.Enrich(paid)
            : new Block.Payment(paid.Epoch, paid.Key, paid.Transfer, Opposite(paid.Outcome), paid.Owner, paid.BookedMs)
            {
                Format = paid.Format,
            };
        Hash head = blocks.Aggregate(client.Ledger.Head, (previous, block) => block.HashAfter(previous));

        // On a new link, a client forgets what the bank has called durable.
        return
        [
            new ClientInput.BankConnected(), fetched with { Blocks = blocks },
            new ClientInput.FromBank(new FromBank.Signed(Sign(fetched.From + blocks.Count - 1, head))),
        ];
    }

    private FromBank Falsify(FromBank message, SimulatedClient client) => message switch
    {
        FromBank.NewView view => view with { View = Falsify(view.View) },
        FromBank.Receipt receipt => Falsify(receipt),
        FromBank.Refused refused => refused with { Reason = _random.Pick(Enum.GetValues<Refusal>()) },
        FromBank.Durable durable => _random.PerMille(500)
            ? durable with { Index = Near(durable.Index) }
            : new FromBank.Suspended([AnyAccount()]),
        FromBank.Signed signed => new FromBank.Signed(Sign(Near(signed.Checkpoint.Index), AnyHash())),
        FromBank.Relayed { Frame: var frame } => new FromBank.Relayed(_random.PerMille(500)
            ? frame with { Clock = frame.Clock + _random.Between(1, 9) }
            : frame with { From = AnyAccount() }),
        FromBank.Contact contact => new FromBank.Contact(contact.Peer with { Id = AnyAccount() }),
        FromBank.Challenged asked =>
            asked with { Question = asked.Question with { Index = Near(asked.Question.Index) } },
        FromBank.Suspended => new FromBank.Suspended([AnyAccount()]),
        FromBank.Attested attested => Falsify(attested, client),
        FromBank.Admitted admitted when _random.PerMille(300) =>
            new FromBank.Declined(admitted.Incarnation, admitted.Attempt),
        FromBank.Admitted admitted => admitted with { View = Falsify(admitted.View) },
        FromBank.Declined declined => declined with { Attempt = Near(declined.Attempt) },
        FromBank.InLine => new FromBank.InLine(_random.Pick([0, int.MaxValue]), [AnyAccount(), int.MaxValue]),
        FromBank.Round round => round with { Pipelining = [.. Ledger.Accounts.Select(account => account.Id)] },
        _ => throw new ViolationException("simulator", $"the bank cannot lie in {message.GetType().Name}"),
    };

    private ViewInfo Falsify(ViewInfo view)
    {
        long index = Math.Min(Near(view.Index), Ledger.Count - 1);
        int omitted = AnyAccount();
        return _random.Between(0, 4) switch
        {
            0 => view with { Epoch = view.Epoch + 1 },
            1 => view with { Clock = Near(view.Clock) },
            2 => view with { Index = index, Hash = Ledger.HashAt(index) },
            3 => view with { Hash = AnyHash() },
            _ => view with { Members = [.. view.Members.Where(member => member.Id != omitted)] },
        };
    }

    private FromBank Falsify(FromBank.Receipt receipt) => _random.Between(0, 3) switch
    {
        0 => receipt with { Outcomes = [.. receipt.Outcomes.Select(Opposite)] },
        1 => receipt with { FirstIndex = Near(receipt.FirstIndex) },
        2 => receipt with { RecordedToken = default },
        _ => new FromBank.Refused(receipt.Token, _random.Pick(Enum.GetValues<Refusal>())),
    };

    private FromBank.Attested Falsify(FromBank.Attested attested, SimulatedClient client)
    {
        FromBank.Attested earlier = _random.Pick(_attestations);
        Attestation answer = attested.Attestation;
        return _random.Between(0, 3) switch
        {
            0 => earlier,
            1 => earlier with { Attestation = earlier.Attestation with { Nonce = answer.Nonce } },
            2 => attested with { From = AnyAccount() },
            _ => attested with { Attestation = answer with { Hash = client.Process!.Ledger.Head } },
        };
    }

    private static Outcome Opposite(Outcome outcome) =>
        outcome == Outcome.Success ? Outcome.InsufficientFunds : Outcome.Success;

    private Checkpoint Sign(long index, Hash hash) =>
        new(index, hash, SimulatedSignatures.Sign(Ledger.BankKey, Checkpoint.Digest(Ledger.LedgerId, index, hash)));

    private int AnyAccount() => _random.Between(1, Math.Max(1, Ledger.Accounts.Count));

    private Hash AnyHash() => Hash.Of(BitConverter.GetBytes(_random.Bits()));

    private long Near(long value) => Math.Max(0, value + _random.Pick([-3, -1, 1, 3]));
}
