using System.IO.Compression;
using System.Text;
using Blockchain.Client.Backup;
using Blockchain.Infrastructure.Files;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Client.AccountPage;

public sealed class BackupZipTests
{
    [Fact]
    public async Task A_backup_restores_as_it_is_repacked_or_unpacked_and_a_bad_one_leaves_nothing()
    {
        await using Site site = await Site.StartAsync();
        await site.MemberAsync("ann");
        byte[] zip = await ClientBackupZip.CreateAsync(site.Data, "ann");
        ZipFile.ExtractToDirectory(new MemoryStream(zip), site.PathOf("unpacked"));
        (string Name, string Text)[] files =
            [.. Directory.GetFiles(site.PathOf("unpacked")).Select(f => (Path.GetFileName(f), File.ReadAllText(f)))];
        byte[] repacked = Pack([.. files.Select(f => ($"ann/{f.Name}", f.Text)), ("__MACOSX/ann/._key.pem", "x")]);

        (await ClientBackupZip.RestoreAsync(zip, site.PathOf("a"))).Should().Be("ann");
        await ClientBackupZip.RestoreAsync(repacked, site.PathOf("b"));
        ClientBackup.Restore(site.PathOf("unpacked"), site.PathOf("c"), "ann");

        foreach (string data in (string[])["a", "b", "c"])
        {
            File.ReadAllText(site.PathOf($"{data}/clients/ann/key.pem")).Should()
                .Be(File.ReadAllText(site.PathOf("clients/ann/key.pem")));
        }

        byte[][] unusable =
        [
            [], zip[..^30], Pack([("notes.txt", "hello")]), Pack([.. files, ("other/key.pem", "x")]),
            Pack([.. files, ("key.next.pem", new string('x', ClientBackupZip.MaxBytes + 1))]),
            Pack([.. files.Select(f => (f.Name, f.Text.Replace("\"ann\"", "\"../ann\"")))]),
        ];
        foreach (byte[] bad in unusable)
        {
            await FluentActions.Awaiting(() => ClientBackupZip.RestoreAsync(bad, site.PathOf("d")))
                .Should().ThrowAsync<InvalidDataException>().WithMessage("this is not a key backup*");
        }

        byte[] changed = Pack([.. files.Select(f => (f.Name, f.Name == "key.pem" ? f.Text[1..] : f.Text))]);
        await FluentActions.Awaiting(() => ClientBackupZip.RestoreAsync(changed, site.PathOf("d")))
            .Should().ThrowAsync<IntegrityException>();
        Directory.GetFileSystemEntries(site.PathOf("d")).Should().BeEmpty();
    }

    private static byte[] Pack((string Name, string Text)[] files)
    {
        using MemoryStream zip = new();
        using (ZipArchive archive = new(zip, ZipArchiveMode.Create))
        {
            foreach ((string name, string text) in files)
            {
                using Stream entry = archive.CreateEntry(name).Open();
                entry.Write(Encoding.UTF8.GetBytes(text));
            }
        }

        return zip.ToArray();
    }
}
