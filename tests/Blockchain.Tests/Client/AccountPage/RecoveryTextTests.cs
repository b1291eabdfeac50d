using Blockchain.Client.Backup;
using Blockchain.Client.Files;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Tests.Client.AccountPage;

public sealed class RecoveryTextTests
{
    // Members keep such texts for years. It was computed from the manual's description, without this program.
    private const string Stored =
        "BANKKEY-G40G4-0R40M-30E20-9185G-R38E1-W8124-GK2GA-HC5RR-34D1P-"
            + "70X3R-FJ1ZG-M045M-ZT1K0-E2JY1-37000-001TD-C5S6J-RDHBT-DXW";

    private static readonly byte[] Secret = [.. Enumerable.Range(1, KeyPair.SecretBytes).Select(each => (byte)each)];
    private static readonly Hash Ledger = Hash.Of("ledger"u8);

    public static TheoryData<string> Variations =>
    [
        Stored,
        Stored.ToLowerInvariant(),
        $"  {Stored.Replace("-", " ")}\r\n",
        Stored.Replace("-", ""),
        string.Join("\r\n", Stored.Chunk(17).Select(line => new string(line))),
        $"\uFEFF{Stored.Replace("-", "\u00A0\u2013\u200B")}",
        Stored.Replace('0', 'O').Replace('1', 'l'),
        $"Bank key: \u201C{Stored}\u201D.",
        $"> {Stored[..50]}\n> {Stored[50..]}\nSent from my iPhone",
        $"{Stored}\n{Stored}",
    ];

    [Fact]
    public void The_text_of_an_account_never_changes()
    {
        using KeyPair keys = KeyPair.FromSecret(Secret);

        RecoveryText.Of(Identity("Maria", keys), keys).Reveal().Should().Be(Stored);
    }

    [Theory]
    [MemberData(nameof(Variations))]
    public void Case_spaces_dashes_and_line_breaks_do_not_matter(string typed)
    {
        RecoveryText text = RecoveryText.Parse(typed);
        using KeyPair keys = text.CreateKeys();

        (text.Name, text.Id, text.IsNameBound, text.IsOf(Ledger), text.IsOf(Hash.Of("other"u8)))
            .Should().Be(("Maria", 7, true, true, false));
        keys.ExportSecret().Should().Equal(Secret);
    }

    [Fact]
    public void Every_length_of_name_and_a_key_without_an_account_survive()
    {
        using KeyPair keys = KeyPair.Create();
        for (int length = 1; length <= 32; length++)
        {
            ClientIdentity identity = new(new string('n', length), ClientIdentity.UsualBank, 0, null, null);

            RecoveryText text = RecoveryText.Parse(RecoveryText.Of(identity, keys).Reveal());

            (text.Name, text.Id, text.IsNameBound).Should().Be((identity.Name, 0, false));
        }
    }

    [Slow]
    [Fact]
    public void Every_typo_is_reported_without_repeating_the_text()
    {
        string text = Stored.Replace("-", "");
        List<string> typos = [];
        for (int at = "BANKKEY".Length; at < text.Length; at++)
        {
            typos.AddRange(
                "0123456789ABCDEFGHJKMNPQRSTVWXYZU?é".Select(other => $"{text[..at]}{other}{text[(at + 1)..]}"));
            typos.AddRange([text.Remove(at, 1), text[..at], text.Insert(at, "7")]);
            typos.Add(at + 1 < text.Length ? $"{text[..at]}{text[at + 1]}{text[at]}{text[(at + 2)..]}" : text);
        }

        foreach (string typo in typos.Where(each => !each.StartsWith(text, StringComparison.Ordinal)))
        {
            FluentActions.Invoking(() => RecoveryText.Parse(typo)).Should().Throw<FormatException>()
                .Which.Message.Should().Contain("typo").And.NotContain(text[10..20]);
        }
    }

    [Fact]
    public void Two_texts_are_refused()
    {
        using KeyPair keys = KeyPair.Create();
        string both = $"{Stored}\n{RecoveryText.Of(Identity("Maria", keys), keys).Reveal()}";

        FluentActions.Invoking(() => RecoveryText.Parse(both))
            .Should().Throw<FormatException>().WithMessage("*several*");
    }

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("https://bank.example:8000/#invitation")]
    public void Other_text_is_not_taken_for_a_typo(string? typed) =>
        FluentActions.Invoking(() => RecoveryText.Parse(typed))
            .Should().Throw<FormatException>().WithMessage("*not a recovery text*");

    private static ClientIdentity Identity(string name, KeyPair keys) =>
        new(name, ClientIdentity.UsualBank, 7, Ledger, null) { NamedKey = keys.PublicKey };
}
