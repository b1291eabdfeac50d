using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Simulator.Worlds;

/// <summary>Draws what owners, collectors and guardians submit, from format 4. Each looks at its own copy of the
/// ledger, which may be behind, and sometimes makes a mistake.</summary>
public sealed class MandateOrders(World world, IReadOnlyList<OperatorOrder.Deposit> deposits, Func<Money> amount)
{
    private Prng Random => world.Random;

    private bool IsMistaken => Random.PerMille(120);

    /// <summary>Transfers to submit together, without ids. Only those about a claim have a key.</summary>
    public ClientInput.Submit[] Draw(LedgerState ledger, Account own)
    {
        Account[] wards = [.. ledger.Accounts.Where(each => each.Mandate.Guardians.Members.Contains(own.Id))];
        Account ward = wards.Length == 0 || IsMistaken ? Random.Pick(ledger.Accounts) : Random.Pick(wards);
        Transfer[] claims =
        [
            .. ledger.Collections.Histories.Where(each => each.Payer == own.Id || each.Collector == own.Id)
                .SelectMany(each => IsMistaken ? each.Claimed : each.Failures.Select(claim => claim.Transfer)),
        ];
        return Random.Between(0, claims.Length > 0 ? 24 : 16) switch
        {
            > 16 => [.. Enumerable.Range(0, Random.Between(1, 2)).Select(_ => Settle(Random.Pick(claims), own.Id))],
            0 or 1 or 14 =>
                [Set(new Setting.Allow(Anybody(ledger, own), Random.PerMille(200) ? Money.Zero : amount()))],
            2 => [Set(new Setting.DisplayName(Random.Pick(["María García", "山田", string.Empty])))],
            var draw when draw == 3 || (draw < 6 && own.Mandate.Guardians.Threshold == 0) =>
                [Set(DrawGuardians(own.Id, ledger.Accounts.Count))],
            >= 4 and <= 8 when world.Succession.WantedKeys(ward.Name) is [_, ..] keys =>
                [Set(new Setting.ApproveKey(ward.Id, IsMistaken ? own.PublicKey : Random.Pick<PublicKey>(keys)))],
            >= 6 and <= 9 => Correct(ledger, ward, own.Id),
            10 => Correct(ledger, own, own.Id),
            11 => Refund(own.Id),
            _ => Collect(ledger, own.Id),
        };
    }

    /// <summary>Guardians among this many accounts.</summary>
    public Setting.Guardians DrawGuardians(int owner, int accounts)
    {
        int[] named = [.. Enumerable.Range(1, accounts).Where(id => id != owner && Random.PerMille(750))];
        return IsMistaken
            ? new(Random.Between(0, 3), [.. named, Random.Between(1, accounts + 1)])
            : new(Math.Min(named.Length, Random.Between(1, 2)), [.. named]);
    }

    private static ClientInput.Submit Set(Setting setting) => Row(null, Limits.Bank, Money.Zero, setting);

    private static ClientInput.Submit Row(int? from, int to, Money money, TransferTerms terms) =>
        new(default, to, money, string.Empty, 0, string.Empty) { From = from, Terms = terms };

    private int Anybody(LedgerState ledger, Account own) => IsMistaken
        ? Random.Pick([own.Id, ledger.Accounts.Count + 1])
        : 1 + ((own.Id + Random.Between(0, 1)) % ledger.Accounts.Count);

    private ClientInput.Submit[] Collect(LedgerState ledger, int collector) =>
    [
        .. from payer in ledger.Accounts
           where payer.Mandate.Allowances.ContainsKey(collector) || Random.PerMille(300)
           select Row(payer.Id, collector, new Money(1 + (amount().Minor / 3)), new TransferTerms.Collection()),
    ];

    private ClientInput.Submit Settle(Transfer claim, int own)
    {
        Money sum = IsMistaken ? amount() : claim.Amount;
        if (claim.From == own)
        {
            return Row(null, claim.To, sum, new TransferTerms.ClaimPayment(claim.PaymentKey));
        }

        ClientInput.Submit row = Random.PerMille(500)
            ? Set(new Setting.EndClaim(claim.From, sum, Random.PerMille(500)))
            : Row(claim.From, own, sum, new TransferTerms.Collection());
        return row with { PaymentKey = claim.PaymentKey };
    }

    private ClientInput.Submit[] Refund(int collector) =>
    [
        .. world.Users.Transfers
            .Where(each => each.Value.Terms is TransferTerms.Collection or TransferTerms.ClaimPayment)
            .Where(each => each.Value.To == collector).TakeLast(2).Select(each => Row(
                null, each.Value.From ?? each.Value.Client.Id, each.Value.Amount, new TransferTerms.Refund(each.Key))),
    ];

    // Guardians agree on halving what is left. Each approves, and tries whether its approval was the last one needed.
    private ClientInput.Submit[] Correct(LedgerState ledger, Account owner, int signer)
    {
        OperatorOrder.Deposit? deposit = IsMistaken && deposits.Count > 0 ? Random.Pick(deposits) : deposits
            .FirstOrDefault(each => each.Account == owner.Id && ledger.FindReversible(each.Id)?.Remaining.Minor > 0);
        if (deposit is null)
        {
            return [];
        }

        long left = (ledger.FindReversible(deposit.Id)?.Remaining ?? deposit.Amount).Minor;
        long remaining = IsMistaken ? Random.Between(0, left) : left / 2;
        ClientInput.Submit correction = Row(
            owner.Id, Limits.Bank, new Money(left - remaining + (IsMistaken ? left : 0)),
            new TransferTerms.Correction(deposit.Id, signer));
        return owner.Id == signer
            ? [correction]
            : [Set(new Setting.ApproveCorrection(owner.Id, deposit.Id, new Money(remaining))), correction];
    }
}
