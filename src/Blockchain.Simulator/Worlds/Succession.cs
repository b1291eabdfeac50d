using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;

namespace Blockchain.Simulator.Worlds;

/// <summary>Accounts that come to a new machine: imported ones that are claimed, and those that guardians recover. The
/// new client starts with an empty disk once the ledger has its key.</summary>
public sealed class Succession(World world)
{
    private const int PollMs = 200;
    private const int MaxRecoveries = 3;
    private readonly List<(string Name, PublicKey Key)> _wanted = [];
    private readonly Dictionary<PublicKey, (string Name, KeyHandover Handover)> _claims = [];
    private readonly HashSet<string> _contested = [];
    private int _recoveries;
    private int _imported;

    private Prng Random => world.Random;

    /// <summary>The keys that an account's guardians have been asked to approve.</summary>
    public PublicKey[] WantedKeys(string name) =>
        [.. _wanted.Where(each => each.Name == name).Select(each => each.Key)];

    /// <summary>Whether guardians have been asked to take the account from this client.</summary>
    public bool IsContested(SimulatedClient client) => _contested.Contains(client.Name);

    /// <summary>An owner makes a new key. The old machine is either stolen and keeps running, or mislaid until the
    /// account is recovered or the machine is found again.</summary>
    public void LoseKey()
    {
        Account[] guarded = [.. world.Bank.Process?.Ledger.Accounts.Where(
            account => account.Mandate.Guardians.Threshold > 0 && account.Name != world.Liar?.Name) ?? []];
        if (guarded.Length == 0 || _recoveries == MaxRecoveries)
        {
            return;
        }

        string name = Random.Pick(guarded).Name;
        _wanted.Add((name, SimulatedSignatures.KeyOf(FormattableString.Invariant($"recovery {++_recoveries}"))));
        world.Note(null, $"(the owner of {name} asks for a new key)");

        _contested.Add(name);
        if (Random.PerMille(300) && world.Clients.LastOrDefault(one => one.Name == name) is { Away: false } old)
        {
            old.SwitchOff("its machine is mislaid");
            world.Schedule.After(Random.Between(1_000, 5_000), () =>
            {
                old.Retired = old.IsSuperseded;
                old.SwitchOn();
            });
        }
    }

    /// <summary>The treasurer imports one or two members, most of whom then claim their accounts.</summary>
    public void Import(MandateOrders orders, Func<Money> amount)
    {
        if (world.Bank.Process is not { Ledger: { Count: > 0 } ledger } bank || ledger.Accounts.Count > 5)
        {
            return;
        }

        int last = ledger.Accounts.Count + Random.Between(1, 2);
        List<ImportedAccount> accounts = [];
        for (int id = ledger.Accounts.Count + 1; id <= last; id++)
        {
            string name = FormattableString.Invariant($"member-{++_imported}");
            PublicKey key = SimulatedSignatures.KeyOf(name);
            bool owes = Random.PerMille(400);
            OpeningTerms terms = new(
                id, owes ? amount() : Money.Zero, Random.PerMille(500) ? amount() : Money.Zero, $"Señor {name}",
                orders.DrawGuardians(id, last), Random.PerMille(600) ? new(Random.Between(1, last), amount()) : null);
            accounts.Add(new(
                new NewAccount(name, key, owes ? Money.Zero : amount()), terms,
                SimulatedSignatures.Sign(key, terms.Digest(ledger.LedgerId))));
        }

        bool isHeard = bank.IsComplete && !world.Bank.Paused;
        world.Bank.Import(accounts);
        world.Coverage.Count(Happening.RefusedImport, isHeard && ledger.Accounts.Count < last ? 1 : 0);
    }

    /// <summary>The operator replaces the invitation of an unclaimed account. The holder of the old one then tries
    /// to claim it, which <see cref="FinalCheck"/> would notice.</summary>
    public void Reinvite()
    {
        if (world.Bank.Process?.Ledger is not { } ledger
            || ledger.Accounts.LastOrDefault(each => each.IsManaged) is not { } account)
        {
            return;
        }

        KeyHandover next = SignOver(ledger, account, $"invitation after {ledger.Head}");
        KeyHandover theft = SignOver(ledger, account, $"thief after {ledger.Head}");
        world.Coverage.Count(Happening.Reinvitation);
        world.Bank.Submit(new BankInput.Reinvite(next.To));
        if (account.PublicKey == next.To.PublicKey)
        {
            world.Bank.ChangeKey(theft.To);
        }
    }

    /// <summary>A block has become durable for the first time.</summary>
    public void OnDurable(Block block)
    {
        if (block is ImportBlock { Terms.Account: var account } && Random.PerMille(700))
        {
            world.Schedule.After(Random.Between(1, 3_000), () => Claim(account));
        }
        else if (block is Block.KeyChange { PublicKey: var key })
        {
            string? recovered = _wanted.Find(each => each.Key == key).Name;
            _wanted.RemoveAll(each => each.Key == key);
            if ((recovered ?? _claims.GetValueOrDefault(key).Name) is { } name
                && !world.Clients.Any(client => client.HasHad(key)))
            {
                world.Coverage.Count(recovered is null ? Happening.ClaimedAccount : Happening.RecoveredAccount);
                Start(name, key, isRecovered: recovered is not null);
            }
        }
    }

    private static KeyHandover SignOver(LedgerState ledger, Account account, string holder)
    {
        PublicKey key = SimulatedSignatures.KeyOf($"{account.Name}: {holder}");
        Hash digest = Block.KeyChange.Digest(ledger.LedgerId, account.Id, key);
        return new(account.PublicKey, new NewKey(account.Id, key, SimulatedSignatures.Sign(account.PublicKey, digest)));
    }

    private void Claim(int account)
    {
        if (world.Plan.Over)
        {
            return;
        }

        if (world.Bank.Process?.Ledger is { } ledger && ledger.Find(account) is { IsManaged: true, Name: var name }
            && !world.Clients.Any(client => client.Name == name))
        {
            KeyHandover claim = SignOver(ledger, ledger.Find(account)!, $"owner of {ledger.Find(account)!.PublicKey}");
            _claims[claim.To.PublicKey] = (name, claim);
            world.Bank.ChangeKey(claim.To);
        }

        world.Schedule.After(PollMs, () => Claim(account));
    }

    private void Start(string name, PublicKey key, bool isRecovered)
    {
        SimulatedClient client = world.AddClient(name);
        if (!isRecovered)
        {
            client.Handovers.Add(_claims[key].Handover);
        }

        (client.Key, client.IsRecovered) = (key, isRecovered);
        world.Schedule.After(Random.Between(1, PollMs), client.Start);
    }
}
