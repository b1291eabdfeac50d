using System.Text.Json.Nodes;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Terminal;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;
using Microsoft.Extensions.Logging;

namespace Blockchain.Tests.Client.Terminal;

public sealed class SecretsTests
{
    [Theory]
    [InlineData("postgres://bank:p@ss/w rd@db/ledger", "postgres://bank:***@db/ledger")]
    [InlineData("postgres://app-01:12-3456@db/x", "postgres://app-01:***@db/x")]
    [InlineData("--store=Host=db;Password=a;b", "--store=Host=db;Password=***")]
    [InlineData("https://bank:8000/#cut-short", "https://bank:8000/#***")]
    [InlineData("-c=t bob 5; q3Zr8LmW0xT5vKc9HbYd2g", "-c=t bob 5; ***")]
    public void A_message_keeps_everything_but_the_secret(string value, string shown) =>
        Secrets.Hide($"'{value}' is wrong. Try again.", [value]).Should().Be($"'{shown}' is wrong. Try again.");

    [Theory]
    [InlineData("MariaDelCarmenGonzalez")]
    [InlineData("creditorAccountNumberId")]
    [InlineData("sync/notes#2026-12-30_annual-general-meeting-treasurer-report")]
    [InlineData("daily-north-store-audit-final-draft-2")]
    [InlineData("t bob 5 invoice #12 --key 3f2504e0-4f89-41d3-9a0c-0305e82c3301")]
    [InlineData("block 01a2aa58ff007502941e26d0c2e50cd9")]
    [InlineData("n4bQgYhMfWWaL-qgxVrQFaO_TxsrC4Is0V1sFbDwCgg")]
    [InlineData("/backups/12:00-root@db/bankkey-alice-2026-01-31.txt")]
    [InlineData("postgres://bank@db:5432/ledger")]
    [InlineData("FC_Bayern_Fanclub_2026")]
    [InlineData("TSV-1860-München-eV-U19")]
    [InlineData("INV-2026-00017-AcmeGmbH")]
    [InlineData("dir//2026-12-31T12:00@nas")]
    [InlineData("/backups/postgres//bank:daily@nas")]
    public void Ordinary_input_is_left_alone(string value) => Secrets.HideInValue(value).Should().Be(value);

    [Fact]
    public void Random_tokens_are_masked()
    {
        Random random = new(1);
        byte[] bytes = new byte[Blockchain.Infrastructure.Keys.Pin.RightBytes];
        for (int i = 0; i < 20_000; i++)
        {
            random.NextBytes(bytes);
            Assert.Equal(Secrets.Mask, Secrets.HideInValue(System.Buffers.Text.Base64Url.EncodeToString(bytes)));
        }
    }

    [Fact]
    public void The_fast_path_skips_no_text_that_has_a_secret()
    {
        string[] parts =
        [
            ":/", "//", "/", ":", ":80", "@", "bank", " ", "\n", "\\n", "'", "=", " =", "PassWord", "passphrase", "#",
            "%23", "%2F", "/#", "claim:", new('x', 46), "%", "-", "BANKKEY", "ban\u212Akey", " 05Q7M X2K9D", "-R4TVB",
            "PRIVATE KEY-----", string.Concat(Enumerable.Repeat("8HZ3N-", 5)),
            string.Concat(Enumerable.Repeat("8HZ3\u00C4\u2013", 5)),
        ];
        Random random = new(1);

        string[] secrets =
        [
            .. Enumerable.Range(0, 100_000).Select(i => string.Concat(random.GetItems(parts, 2 + (i % 7))))
                .Where(text => Secrets.AnywherePattern().IsMatch(text)),
        ];

        secrets.Length.Should().BeGreaterThan(1_000);
        secrets.Where(text => Secrets.Hide(text) == text).Should().BeEmpty();
    }

    [Fact]
    public void An_ordinary_log_line_takes_the_fast_path() => Secrets.HintPattern()
        .IsMatch("2026-12-31 12:00:00.000 INF @7 paid 5.00 to bob-2 at the bank, block #12 [2006 TransferSettled]")
        .Should().BeFalse();

    [Fact]
    public void A_short_password_does_not_mask_the_words_of_a_message() =>
        Secrets.Hide("the bank is down", ["postgres://bank:bank@db/ledger"]).Should().Be("the bank is down");

    [Fact]
    public void A_folder_that_is_already_named_after_a_secret_still_opens()
    {
        using TemporaryFolder folder = new();
        string path = folder.File("password=old");

        FluentActions.Invoking(() => Secrets.CheckPath(path)).Should().Throw<CliException>();
        Directory.CreateDirectory(path);
        Secrets.CheckPath(path).Should().Be(path);
        Secrets.WouldName(Path.Combine(path, "new")).Should().BeFalse();
    }

    [Fact]
    public void A_key_or_a_heading_that_looks_like_a_token_is_shown()
    {
        const string Key = "pi_3MtwBwLkdIwHu7ix28a";

        Secrets.Hide($"{Key} is taken", ["t", "bob", "5", "--key", Key]).Should().Be($"{Key} is taken");
        Secrets.Hide($"{Key} is taken", ["t", "bob", "5", $"--key={Key}"]).Should().Be($"{Key} is taken");
        FieldText.Excerpt(Key).Should().Be(Key);
    }

    [Fact]
    public void A_line_with_a_secret_is_not_stored_in_the_history_file()
    {
        using TemporaryFolder folder = new();
        string[] lines = ["balance", "BANKKEY-05Q7M-X2K9D-R4TVB-8HZ3N", "q3Zr8LmW0xT5vKc9HbYd2g", "t bob 5"];
        LineHistory history = new(folder.File("history"));

        Array.ForEach(lines, history.Add);

        history.Lines.Should().Equal(lines);
        File.ReadAllLines(folder.File("history")).Should().Equal("balance", "t bob 5");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_log_masks_secrets_in_messages_and_exceptions(bool asJson)
    {
        using TemporaryFolder folder = new();
        using (Logs logs = new(LogLevel.Information, interactive: true) { AsJson = asJson })
        using (ILoggerFactory loggers = LoggerFactory.Create(logging => logs.Configure(logging, folder.File("log"))))
        {
            loggers.CreateLogger("test").Log(
                LogLevel.Error, default, "\"password=Kx7qTz94\"", new IOException("postgres://bank:Kx7qTz94@db"),
                static (text, _) => text);
        }

        string log = File.ReadAllText(folder.File("log"));
        log.Should().Contain("password=***").And.Contain("bank:***@db").And.NotContain("Kx7q");
        (!asJson || JsonNode.Parse(log) is JsonObject).Should().BeTrue();
    }
}
