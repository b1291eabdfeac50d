using System.Buffers.Binary;
using System.IO.Compression;
using Blockchain.Lab.Exams;
using Blockchain.Lab.Submissions;

namespace Blockchain.Tests.Lab.Downloads;

/// <summary>Unsafe, damaged and oversized zip files cost only their own student a grade.</summary>
public sealed class ArchiveGuardTests : DownloadFixture
{
    private const int DeclaredSizeOffset = 24;
    private const int FlagsOffset = 8;

    [Theory]
    [InlineData("../../escaped", "leads outside its folder")]
    [InlineData("a/../../../escaped", "leads outside its folder")]
    [InlineData("..\\..\\escaped", "leads outside its folder")]
    [InlineData("ROOT/escaped", "is an absolute path")]
    public void An_entry_cannot_leave_its_folder(string name, string reason)
    {
        WorkFolder work = Work(Zip(("node.py", Python), (name.Replace("ROOT", Root), "x")));

        work.Invoking(one => one.UnpackZips()).Should().Throw<InvalidDataException>().WithMessage($"*{reason}*");
        Directory.GetFiles(Root, "*", SearchOption.AllDirectories).Should().Equal(Path.Combine(Root, "work", "a.zip"));
    }

    [Fact]
    public void A_link_is_left_out()
    {
        WorkFolder work = Work(Zip(zip => AddLink(zip, "link")));

        work.UnpackZips();

        Directory.GetFileSystemEntries(Path.Combine(Root, "work", "a")).Should().BeEmpty();
        work.Notes.Should().ContainSingle().Which.Should().EndWith("link is a symbolic link and was left out.");
    }

    [Fact]
    public void Nothing_is_written_through_a_link_in_the_archive()
    {
        WorkFolder work = Work(Zip(zip =>
        {
            AddLink(zip, "link");
            zip.CreateEntry("link/escaped");
        }));

        work.Invoking(one => one.UnpackZips()).Should().Throw<InvalidDataException>();
        File.Exists(Path.Combine(Root, "escaped")).Should().BeFalse();
    }

    [ProgramFact("sh")]
    public void Nothing_is_written_through_a_link_beside_the_archive()
    {
        WorkFolder work = Work(Zip(("escaped", "x")));
        Directory.CreateSymbolicLink(Path.Combine(Root, "work", "a"), Root);

        work.UnpackZips();

        File.Exists(Path.Combine(Root, "escaped")).Should().BeFalse();
        File.Exists(Path.Combine(Root, "work", "a (2)", "escaped")).Should().BeTrue();
    }

    [Theory]
    [InlineData(300 << 20, "the submission is larger than 256 MiB.")]
    [InlineData(0, "node.py is damaged: it does not match its declared size and checksum.")]
    [InlineData(10, "node.py is damaged: it does not match its declared size and checksum.")]
    [InlineData(5_000, "node.py is damaged: it does not match its declared size and checksum.")]
    public void The_declared_size_is_limited_and_verified(int size, string reason) =>
        Refusal(Patch(Zip(("node.py", new string('#', 1_000))), DeclaredSizeOffset, size))
            .Should().Be($"a.zip: {reason}");

    [Fact]
    public void Sizes_add_up() => Refusal(Patch(Zip(("a", "x"), ("b", "x")), DeclaredSizeOffset, 200 << 20))
        .Should().Be("a.zip: the submission is larger than 256 MiB.");

    [Fact]
    public void Too_many_entries_are_refused() =>
        Refusal(Empty(20_001, "a")).Should().Be("a.zip: it has more than 20,000 files.");

    [Fact]
    public void Entries_add_up_across_nested_archives() =>
        Refusal(Zip(("b.zip", Empty(19_999, "a")))).Should().EndWith("the submission has more than 20,000 files.");

    [Slow]
    [Fact]
    public void A_huge_index_is_not_loaded() =>
        Refusal(Empty(600, new string('a', 60_000))).Should().Be("a.zip: it has too many files.");

    [Fact]
    public void Archives_nest_three_deep()
    {
        byte[] three = Zip(("b.zip", Zip(("c.zip", Zip(("node.py", Python))))));

        Rows(Folder("fine", ("ann.zip", three))).Should().Equal("ann||ann/b/c/node.py");
        Refusal(Zip(("d.zip", three))).Should().EndWith("zip files are nested more than 3 deep.");
    }

    [Fact]
    public void Deep_folders_are_refused() => Refusal(Zip((string.Concat(Enumerable.Repeat("a/", 5_000)), "")))
        .Should().Be("a.zip: folders are nested more than 64 deep.");

    [Fact]
    public void Other_faults_are_named()
    {
        Refusal("not a zip file").Should().Be("a.zip: it is damaged or not a zip file.");
        Refusal(Zip(("node.py", "1"), ("./node.py", "2"))).Should().Be("a.zip: node.py is in the archive twice.");
        Refusal(Patch(Zip(("node.py", "")), FlagsOffset, 1)).Should().Be("a.zip: node.py is protected by a password.");
    }

    [Fact]
    public void A_bad_entry_in_the_class_archive_affects_only_its_student() =>
        Rows(Write("class.zip", Zip(("ann/node.py", ""), ("ann/../bob/node.py", ""), ("bob/node.js", ""))))
            .Should().Equal("ann||cannot unpack: ann/../bob/node.py leads outside its folder.", "bob||node.js");

    [Fact]
    public void An_unsafe_or_oversized_class_archive_is_refused()
    {
        byte[] huge = Patch(
            Zip([.. Enumerable.Range(0, 9).Select(i => ($"{i}.py", (object)"x"))]), DeclaredSizeOffset, int.MaxValue);

        Opening(huge).Should().Throw<InvalidDataException>().WithMessage("it unpacks to more than 16 GiB.");
        Opening(Zip(("a/../../b", ""), ("./../a.py", ""))).Should().Throw<InvalidDataException>()
            .WithMessage("./../a.py leads outside its folder.");

        Action Opening(byte[] zip) => () => new ClassDownload(Write("class.zip", zip), null, null, []).Dispose();
    }

    [Fact]
    public void The_copy_is_deleted_afterward() =>
        Each(Folder("class", ("ann/mine.py", "")), one => (one.Folder, Existed: Directory.Exists(one.Folder)))
            .Should().ContainSingle(one => one.Existed && !Directory.Exists(one.Folder));

    private static byte[] Empty(int count, string prefix) =>
        Zip(zip => Enumerable.Range(0, count).ToList().ForEach(i => zip.CreateEntry($"{prefix}{i}")));

    /// <summary>Overwrites four bytes of every entry's header in the index.</summary>
    private static byte[] Patch(byte[] zip, int offset, int value)
    {
        for (Span<byte> rest = zip; rest.IndexOf("PK\x01\x02"u8) is >= 0 and var at; rest = rest[(at + 4)..])
        {
            BinaryPrimitives.WriteInt32LittleEndian(rest[(at + offset)..], value);
        }

        return zip;
    }

    private void AddLink(ZipArchive zip, string name)
    {
        ZipArchiveEntry link = zip.CreateEntry(name);
        link.ExternalAttributes = 0xA1FF << 16;
        using StreamWriter target = new(link.Open());
        target.Write(Root);
    }

    private WorkFolder Work(byte[] zip) =>
        new(Folder("work", ("a.zip", zip)), keepsGit: false, CancellationToken.None);

    /// <summary>Why the first of two students is refused. The second must be unaffected.</summary>
    private string Refusal(object zip)
    {
        string[] rows = Rows(Folder("class", ("ann_1_5_a.zip", zip), ("bob_2_6_node.py", Python)));
        rows.Should().HaveCount(2).And.EndWith("bob|2|node.py");
        return rows[0].Replace("ann|1|cannot unpack: ", null);
    }
}
