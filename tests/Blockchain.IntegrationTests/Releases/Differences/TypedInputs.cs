using System.Text.RegularExpressions;

namespace Blockchain.IntegrationTests.Releases.Differences;

/// <summary>Generates typed commands from their meaning. It uses none of the product's code.</summary>
internal sealed class TypedInputs(Random random)
{
    private static readonly string[] Memos =
    [
        "", "rent", "Grand Hotel", "M. Smith", "K. Jones", "Penny", "CT scan", "C major scores", "P and L", "kayak",
        "century ride", "Ann's invoice #12", "for 2 k of flour", "café", "Milo", "K Street parking",
    ];

    // After a whole number, these could be units.
    private static readonly string[] MemosAfterCents =
    [
        "dozen eggs", "grand piano", "penny sweets", "m of rope", "Pence family", "Million Mile Run",
        "Hundred Acre Wood", "Cent Nord",
    ];

    private static readonly (string Word, decimal Factor)[] Units =
    [
        ("cents", 0.01m), ("Cents", 0.01m), ("CENTS", 0.01m), ("pence", 0.01m), ("k", 1_000), ("K", 1_000),
        ("hundred", 100), ("thousand", 1_000), ("Thousand", 1_000), ("Grand", 1_000),
    ];

    private int _count;

    public IEnumerable<Input> All() =>
    [
        .. Of(InputKind.Transfer), .. Of(InputKind.Withdrawal), .. Of(InputKind.Collection),
        .. OrdinaryText.Memos.Select(memo => Create(InputKind.Transfer, $"15 {memo}", 15, memo) with
        {
            IsDoubtful = Regex.IsMatch(memo, @"^\d{3}\b"),
        }),
        .. OrdinaryText.Memos.Select(memo => Create(InputKind.Transfer, $"7.50 {memo}", 7.5m, memo)),
        Create(InputKind.Deposit, "5 Grand Hotel", 5, "Grand Hotel"),
        Create(InputKind.Deposit, "5.00 dozen eggs", 5, "dozen eggs"),
        Create(InputKind.Deposit, "7.50 rent", 7.5m, "rent"),
        Create(InputKind.Deposit, "50 cents", 0.5m) with { IsDoubtful = true },
    ];

    private IEnumerable<Input> Of(InputKind kind)
    {
        foreach (string memo in Memos.Concat(MemosAfterCents))
        {
            int whole = random.Next(4, 99);
            yield return Create(kind, $"{whole} {memo}", whole, memo) with { IsDoubtful = !Memos.Contains(memo) };
            decimal amount = random.Next(1, 300_000) / 100m;
            Notation notation = random.Pick(Notation.All);

            // Only a list may have decimal commas.
            yield return Create(kind, $"{notation.Write(amount)} {memo}", amount, memo) with
            {
                IsDoubtful = notation.Point == ",",
            };
        }

        foreach ((string word, decimal factor) in Units)
        {
            int whole = random.Next(4, 99);
            yield return Create(kind, $"{whole} {word}", whole * factor) with { IsDoubtful = true };
            yield return Create(kind, $"{whole} \"{word}\"", whole, word);
        }

        yield return Create(kind, "5 rent # May", 5, "rent");
        yield return Create(kind, "5 \"--memo x; y\"", 5, "--memo x; y") with { IsDoubtful = true };
        yield return Create(kind, "1 000", 1_000) with { IsDoubtful = true };
        foreach (string unclear in (string[])["10 %", "1,200", "-5", "5.001"])
        {
            yield return Create(kind, unclear, 0) with { Meant = [], IsDoubtful = true };
        }
    }

    private Input Create(InputKind kind, string text, decimal amount, string memo = "")
    {
        (string id, string member) = ($"typed{++_count}", random.Pick(TrialBank.Members));
        string command = kind switch
        {
            InputKind.Transfer => $"{random.Pick(["t", "transfer", "send", "T"])} {member}",
            InputKind.Collection => $"collect {member}",
            InputKind.Deposit => $"deposit {member}",
            _ => "withdraw",
        };
        string line = text.Contains(" # ") ? text.Replace(" # ", $" --key {id} # ") : $"{text} --key {id}";
        return new Input(
            id, kind, $"{command} {line}".Split(' '), [Input.Book(kind, id, member, amount) with { Memo = memo }]);
    }
}
