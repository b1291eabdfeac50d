using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>An account of the ledger. It belongs to the client of the same number.</summary>
public sealed class Account(int id, string name, Money deposit, PublicKey publicKey)
{
    /// <summary>Number, from 1.</summary>
    public int Id { get; } = id;

    /// <summary>Name of the client.</summary>
    public string Name { get; } = name;

    /// <summary>Only the holder of this key can pay from it.</summary>
    public PublicKey PublicKey { get; internal set; } = publicKey;

    /// <summary>What it holds now; negative while it uses credit.</summary>
    public Money Balance { get; private set; } = deposit;

    /// <summary>How far below zero a debit may take the balance.</summary>
    public Money CreditLimit { get; internal set; }

    /// <summary>What it can spend now.</summary>
    public Money Available => IsClosed ? Money.Zero : new(Math.Max(0, Balance.Minor + CreditLimit.Minor));

    /// <summary>Whether the operator has closed it, so that its balance stays zero.</summary>
    public bool IsClosed { get; internal set; }

    /// <summary>What its owner has authorized others to do.</summary>
    public Mandate Mandate { get; internal set; } = Mandate.None;

    /// <summary>Whether it was imported and still has the temporary key, which the treasurer holds.</summary>
    public bool IsManaged { get; internal set; }

    /// <summary>The hash of the block before its latest reinvitation, on which its temporary key depends; null if it
    /// has had none.</summary>
    public Hash? ReinvitedAfter { get; internal set; }

    /// <summary>Whether a view has listed it, which shows that a client has run as this account.</summary>
    public bool HasBeenMember { get; internal set; }

    /// <summary>The view change in which it can still get an <see cref="ImportBlock"/>; null once it cannot.</summary>
    internal Token? ImportableAt { get; set; }

    /// <summary>The transfers that it signed with an idempotency key, aborted ones included, in chain order.</summary>
    public IReadOnlyList<Transfer> KeyedTransfers => Keyed.All;

    internal KeyedTransferList Keyed { get; } = new();

    /// <summary>A copy that shares only <see cref="KeyedTransfers"/>.</summary>
    internal Account Copy() => (Account)MemberwiseClone();

    internal void Save(SnapshotWriter snapshot)
    {
        snapshot.Value(Id);
        snapshot.Text(Name);
        snapshot.Value(Balance);
        snapshot.Value(PublicKey);
        snapshot.Value((CreditLimit, IsClosed, IsManaged, ReinvitedAfter, HasBeenMember, ImportableAt));
        Mandate.Save(snapshot);
        Keyed.Save(snapshot);
    }

    internal static Account Load(SnapshotReader snapshot)
    {
        Account account = new(
            snapshot.Value<int>(), snapshot.Text(), snapshot.Value<Money>(), snapshot.Value<PublicKey>());
        (account.CreditLimit, account.IsClosed, account.IsManaged, account.ReinvitedAfter, account.HasBeenMember,
            account.ImportableAt) = snapshot.Value<(Money, bool, bool, Hash?, bool, Token?)>();
        account.Mandate = Mandate.Load(snapshot);
        account.Keyed.Load(snapshot);
        return account;
    }

    /// <param name="isOpening">Whether this is an imported debt, which may exceed the credit limit.</param>
    internal void Add(long minor, bool isOpening = false)
    {
        Balance = new Money(checked(Balance.Minor + minor));
        Invariant.Holds(
            minor >= 0 || isOpening || Balance.Minor >= -CreditLimit.Minor, $"account {Id} stays within its limit");
    }
}
