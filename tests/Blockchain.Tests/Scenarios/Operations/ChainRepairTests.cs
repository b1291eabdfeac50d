using Blockchain.Client;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Tests.Scenarios.Operations;

public sealed class ChainRepairTests
{
    [Slow]
    [Theory]
    [InlineData("chain.log", null)]
    [InlineData("checkpoint", null)]
    [InlineData("owed.json", "*forgiven*")]
    [InlineData("chain.log checkpoint", "*payments that you had verified may be missing*")]
    public async Task A_repair_asks_only_before_a_loss_and_keeps_the_damaged_files(string files, string? loss)
    {
        await using Site site = await StartAsync();
        string folder = site.PathOf("clients/alice");
        Dictionary<string, byte[]> damaged = files.Split(' ').ToDictionary(file => file, file => Damage(folder, file));
        await FluentActions.Awaiting(() => site.MemberAsync("alice")).Should().ThrowAsync<IntegrityException>();

        new DownloadMark(0, 9_000).Write(folder);
        string? asked = await ChainRepair.RunAsync(folder, null, acceptsLoss: false, default);

        (asked ?? "nothing").Should().Match(loss ?? "nothing");
        if (loss is not null)
        {
            ExpectFiles(folder, damaged);
            (await ChainRepair.RunAsync(folder, null, acceptsLoss: true, default)).Should().BeNull();
        }

        ExpectFiles(Directory.GetDirectories(Path.Combine(folder, "evidence")).Single(), damaged);
        (DownloadMark.Read(folder) is null).Should().Be(files.Contains("chain.log"), "a whole download ends the mark");
        await (await site.MemberAsync("alice")).ScriptAsync("t bob 2");
        (await site.BalancesAsync()).Should().Be("bob 13.00, alice 7.00");
    }

    [Fact]
    public async Task An_intact_chain_is_not_replaced()
    {
        await using Site site = await StartAsync();
        string folder = site.PathOf("clients/alice");
        byte[] chain = await File.ReadAllBytesAsync(ClientFolder.ChainPath(folder));
        Damage(folder, "checkpoint");
        await site.StopBankAsync();

        (await ChainRepair.RunAsync(folder, null, acceptsLoss: false, default)).Should().BeNull();

        ExpectFiles(folder, new() { ["chain.log"] = chain });
    }

    private static async Task<Site> StartAsync()
    {
        Site site = await Site.StartAsync();
        await Site.QuitAsync(await site.MemberAsync("bob"));
        ClientHost alice = await site.MemberAsync("alice");
        await alice.ScriptAsync("t bob 1");
        await Site.QuitAsync(alice);
        return site;
    }

    private static byte[] Damage(string folder, string file)
    {
        string path = Path.Combine(folder, file);
        byte[] bytes = File.Exists(path) ? File.ReadAllBytes(path) : "{]"u8.ToArray();
        bytes[bytes.Length / 2] ^= 1;
        File.WriteAllBytes(path, bytes);
        return bytes;
    }

    private static void ExpectFiles(string folder, Dictionary<string, byte[]> expected) => expected
        .Should().AllSatisfy(each => File.ReadAllBytes(Path.Combine(folder, each.Key)).Should().Equal(each.Value));
}
