using System.Globalization;
using Blockchain.Bank.Store;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Tests.Bank.Failover;

/// <summary>Two banks on one database, under seeded stalls, lagging promotions and restarts. A bank can also stall
/// between any two of its reads. The world notes what each run of a bank has confirmed.</summary>
internal sealed class FailoverWorld
{
    private const int Steps = 60;
    private static readonly string[] Names = ["bob", "carol"];

    private readonly Random _random;
    private readonly bool _lags;
    private readonly int _capacity;
    private readonly ReplicatedDatabase _database = new();
    private readonly ModelBank[] _banks;
    private readonly bool[] _isStalled = new bool[2];
    private readonly List<(ModelBank Bank, LedgerBatch Batch)> _deposits = [];
    private readonly List<(ModelBank Bank, string Name)> _revocations = [];
    private readonly Dictionary<string, Choice> _choices = [];
    private readonly int _created;
    private int _polling = -1;

    /// <param name="lags">Whether promotions lose commits.</param>
    public FailoverWorld(int seed, bool lags = true)
    {
        (_random, _lags) = (new Random(seed), lags);

        // A small memory reaches the blocks that a bank cannot write again.
        _capacity = seed % 3 == 0 ? 3 : 256;
        _banks = [new(_database, _capacity), new(_database, _capacity)];
        Array.ForEach(_banks, bank => bank.Poll());
        _created = _database.Position;
        _database.BeforeRead = StallPollingBank;
    }

    public List<string> Trace { get; } = [];

    public List<string> Violations { get; } = [];

    public IEnumerable<string> Told => _banks.SelectMany(bank => bank.Told);

    /// <summary>Whether a bank of 0.8.0 takes the ledger now and then, which erases the order of the policy. Only
    /// restrictions are then certain to be kept or reported, and a later resume can be undone.</summary>
    public bool HasOlderBank { get; init; }

    private BankPolicy Policy => StoredPolicy.Parse(_database.Now.Policy);

    public FailoverWorld Run()
    {
        for (int step = 0; step < Steps; step++)
        {
            Step();
        }

        _database.BeforeRead = null;
        foreach (int bank in (int[])[0, 1, 0, 1, 0, 1])
        {
            Poll(bank);
        }

        Check();
        return this;
    }

    private void Step()
    {
        int bank = _polling >= 0 ? 1 - _polling : _random.Next(2);
        switch (_random.Next(100))
        {
            case < 10:
                Promote();
                break;
            case < 20:
                _isStalled[bank] = !_isStalled[bank] && _random.Next(2) == 0;
                break;
            case < 22:
                Trace.Add($"bank {bank} restarts");
                _banks[bank].Stop();
                _banks[bank] = new(_database, _capacity);
                break;
            case < 28 when HasOlderBank:
                Trace.Add("an older bank takes over and stops");
                _database.Take(_ => { }, _ => { }).Close();
                _database.WritePolicy(StoredPolicy.Serialize(Policy));
                break;
            case var _ when _isStalled[bank]:
                break;
            case var _ when _banks[bank].IsActive:
                Serve(bank);
                break;
            default:
                Poll(bank);
                break;
        }

        foreach ((string setting, Choice choice) in _choices.Where(each => IsGuaranteed(each.Value)))
        {
            if (choice.Position <= _database.Position && PolicySettings.Describe(Policy, setting) != choice.Command)
            {
                Violations.Add($"a bank undid '{choice.Command}'");
            }
        }
    }

    private void StallPollingBank()
    {
        if (_polling < 0 || _random.Next(40) > 0)
        {
            return;
        }

        Trace.Add($"bank {_polling} stalls between two reads");
        _database.BeforeRead = null;
        for (int steps = _random.Next(12); steps > 0; steps--)
        {
            Step();
        }

        _database.BeforeRead = StallPollingBank;
    }

    private void Poll(int bank)
    {
        int outer = _polling;
        _polling = outer < 0 ? bank : outer;
        _banks[bank].Poll();
        _polling = outer;
        Trace.Add($"bank {bank} {(_banks[bank].IsActive ? "is active" : "stands by")} at {_database.Position}");
    }

    private void Promote()
    {
        _database.Promote(Math.Max(_created, _database.Position - (_lags ? _random.Next(6) : 0)));
        Trace.Add($"a replica is promoted at {_database.Position}");
        foreach ((string setting, Choice choice) in _choices.Where(each => each.Value.Position > _database.Position))
        {
            _choices[setting] = choice with { Position = int.MaxValue };
        }
    }

    private void Serve(int index)
    {
        ModelBank bank = _banks[index];
        int position = _database.Position;
        string name = Names[_random.Next(Names.Length)];
        switch (_random.Next(10))
        {
            case < 3 when Policy.AwaitsAllAccounts:
                bank.EndRestore();
                break;
            case < 5 when Policy.AwaitsAllAccounts:
                _deposits.Where(_ => _random.Next(2) == 0).ToList().ForEach(each => bank.Recover(each.Batch));
                break;
            case < 5:
                _deposits.Add((bank, bank.Deposit(_deposits.Count + 1)));
                break;
            case < 8:
                bank.Suspend(name, _random.Next(2) == 0);
                Note(PolicySettings.SuspensionOf(name));
                break;
            case 8:
                bank.Admit(_random.Next(2) == 0);
                Note(PolicySettings.Admission);
                break;
            case 9 when _random.Next(2) == 0:
                _revocations.Add((bank, $"left-{_revocations.Count}"));
                bank.Revoke(_revocations[^1].Name);
                break;
            default:
                _database.Clear(bank.Seen.Losses.ReadOpen(_database));
                break;
        }

        Trace.Add($"bank {index} commits {position} to {_database.Position}, with {_database.Now.Rows.Count} blocks");

        void Note(string setting)
        {
            _choices[setting] = new(bank, PolicySettings.Describe(Policy, setting), _database.Position, Reported());
            Trace.Add(_choices[setting].Command);
        }
    }

    private void Check()
    {
        if (_banks.Any(bank => !bank.IsActive && bank.Seen.NeedsTakeover) || !_banks.Any(bank => bank.IsActive))
        {
            Violations.Add("the banks do not settle");
        }

        foreach ((ModelBank bank, LedgerBatch batch) in _deposits.Where(each => _banks.Contains(each.Bank)))
        {
            BlockRef block = new(batch.From, batch.Hashes[0]);
            if (!_database.Now.Holds(block) && !_database.Now.Reports.Values.Any(entry => Covers(entry, block)))
            {
                Violations.Add($"a confirmed deposit is gone without a report: block {block.Index}");
            }
        }

        foreach ((string setting, Choice choice) in _choices.Where(each => _banks.Contains(each.Value.Bank)))
        {
            bool isReported = Reported().Except(choice.EarlierReports)
                .Any(id => _database.Now.Reports[id].Text.Contains($"'{choice.Command}'"));
            if (PolicySettings.Describe(Policy, setting) != choice.Command && !isReported && IsGuaranteed(choice))
            {
                Violations.Add($"a confirmed setting is gone without a report: '{choice.Command}'");
            }
        }

        Violations.AddRange(_revocations
            .Where(each => _banks.Contains(each.Bank) && !Policy.Revoked.Contains(each.Name))
            .Select(each => $"a revocation is gone: {each.Name}"));
    }

    private static bool Covers(LostEntry entry, BlockRef block) => entry.Block == block
        || (entry is { Canonical: null, Block: { } last } && block.Index <= last.Index
            && block.Index >= long.Parse(entry.Id.Split('-')[0], CultureInfo.InvariantCulture));

    private bool IsGuaranteed(Choice choice) =>
        !HasOlderBank || choice.Command.Contains("suspend") || choice.Command.Contains("closed");

    private string[] Reported() => [.. _database.Now.Reports.Keys];

    /// <summary>The operator's latest choice for a setting.</summary>
    /// <param name="Position">Where it was committed, unless a promotion has lost that commit.</param>
    private sealed record Choice(ModelBank Bank, string Command, int Position, string[] EarlierReports);
}
