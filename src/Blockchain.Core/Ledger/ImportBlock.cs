using System.Collections.Immutable;
using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>The terms on which an imported account starts.</summary>
/// <param name="Debt">What it owes. A positive opening balance is the deposit of its OPEN block instead.</param>
/// <param name="Allowance">Null for none.</param>
public sealed record OpeningTerms(
    int Account, Money Debt, Money CreditLimit, string DisplayName, Setting.Guardians Guardians,
    Setting.Allow? Allowance)
{
    /// <summary>The display name, the guardians, and the allowance if there is one.</summary>
    public IEnumerable<Setting> Settings =>
        new Setting?[] { new Setting.DisplayName(DisplayName), Guardians, Allowance }.OfType<Setting>();

    /// <summary>What the account's first key signs.</summary>
    public Hash Digest(Hash ledger)
    {
        CanonicalWriter writer = CanonicalWriter.Take();
        writer.Raw("blockchain/import/1"u8);
        writer.Hash(ledger);
        Write(writer);
        return writer.FinishHash();
    }

    /// <summary>Whether a ledger with this many accounts allows the terms.</summary>
    public bool IsValid(int accounts) =>
        Debt.Minor is >= 0 and <= Limits.AmountMinor && CreditLimit.Minor is >= 0 and <= Limits.AmountMinor
        && Settings.All(setting => Evaluator.DecideOwnSetting(setting, Account, accounts) == Outcome.Success);

    /// <summary>What the terms add to the bound on all balances.</summary>
    internal long Issued => Debt.Minor + CreditLimit.Minor;

    internal static OpeningTerms Read(ref CanonicalReader reader) => new(
        reader.U32(), new Money(reader.U64()), new Money(reader.U64()), reader.Text(Limits.DisplayNameCharacters),
        Setting.Guardians.ReadFields(ref reader),
        Setting.Allow.ReadFields(ref reader) is var allow and not { Collector: 0, Amount.Minor: 0 } ? allow : null);

    internal void Write(CanonicalWriter writer)
    {
        writer.U32(Account);
        writer.U64(Debt.Minor);
        writer.U64(CreditLimit.Minor);
        writer.Text(DisplayName);
        Guardians.WriteFields(writer);
        (Allowance ?? new Setting.Allow(0, Money.Zero)).WriteFields(writer);
    }
}

/// <summary>An account to import.</summary>
/// <param name="Signature">By the new account's key, over <see cref="OpeningTerms.Digest"/>.</param>
public sealed record ImportedAccount(NewAccount Account, OpeningTerms Terms, Signature Signature);

/// <summary>Sets the terms of an account in the view change that opens it: kind IMPORT. The account's own key signs
/// them, so the bank cannot attach terms to the account of a client that joins.</summary>
public sealed class ImportBlock : Block
{
    internal const byte Code = 9;

    /// <summary>Creates the block, in format 4.</summary>
    public ImportBlock(int epoch, BlockKey key, long unixMs, OpeningTerms terms, Signature signature)
        : base(epoch, key)
    {
        (UnixMs, Terms, Signature) = (unixMs, terms, signature);
        Format = MandateFormat;
    }

    /// <summary>What it sets.</summary>
    public OpeningTerms Terms { get; }

    /// <summary>By the account's key, over <see cref="OpeningTerms.Digest"/>.</summary>
    public Signature Signature { get; }

    /// <inheritdoc/>
    public override long UnixMs { get; }

    /// <inheritdoc/>
    public override string Kind => "IMPORT";

    /// <inheritdoc/>
    public override string Operation => "OPEN";

    /// <inheritdoc/>
    public override ImmutableArray<Posting> Postings =>
        Terms.Debt == Money.Zero ? [] : [new(Terms.Account, new Money(-Terms.Debt.Minor), Limits.Bank)];

    /// <inheritdoc/>
    public override ImmutableArray<int> AffectedAccounts => [Terms.Account];

    private protected override byte KindCode => Code;

    /// <inheritdoc/>
    public override int? Signer => Terms.Account;

    /// <inheritdoc/>
    public override RequiredSignature GetRequiredSignature(Hash ledger, IReadOnlyList<Block> group) =>
        new(Terms.Digest(ledger), Signature);

    private protected override void WriteBody(CanonicalWriter writer)
    {
        writer.U64(UnixMs);
        Terms.Write(writer);
        writer.Signature(Signature);
    }
}
