using System.Text;
using Blockchain.Lab.Exams;
using Blockchain.Lab.Starters;

namespace Blockchain.Tests.Lab.Downloads;

/// <summary>Which of a student's files is the node, and how it is built and started.</summary>
public sealed class ProgramFinderTests : DownloadFixture
{
    private const string Go = "package main\nfunc main() {}";

    [Theory]
    [InlineData("lamport.py", "lamport.py", "util.py:x = 1", "test_lamport.py:import lamport")]
    [InlineData("a/main.py", "a/main.py", "a/node.py:class Node: pass")]
    [InlineData("a/node.py", "a/node.py", "a/old.py")]
    [InlineData("node.py", "node.py", "backup/node.py", "node (1).py", "broken.zip:x")]
    [InlineData("a/x.py", "a/x.py", "env/pyvenv.cfg:", "env/bin/node.py", "node_modules/y/node.js")]
    [InlineData("a/x.mjs", "a/x.mjs", "plot.py:import math")]
    [InlineData("several nodes found: a.py, b.js. Choose one with --plan.", "a.py", "b.js")]
    [InlineData("several nodes found: v1/node.py, v2/node.py. Choose one with --plan.", "v1/node.py", "v2/node.py")]
    [InlineData("several nodes found: node.py, node.js. Choose one with --plan.", "node.py", "node.js")]
    [InlineData("main.py", "main.py", "node.py:class Node: pass")]
    [InlineData("main.py", "main.py", "node.py:# one event from stdin\nclass Node:\n  def input(self): pass")]
    [InlineData("main.js", "main.js", "node.js:/* Fed from stdin. */ class Node { }")]
    [InlineData("Main.java", "Main.java:class Main { void main() { } }", "Node.java:class Node { }")]
    [InlineData("node.py", "node.py:from pkg import run", "pkg/__init__.py:from .io2 import run", "pkg/io2.py")]
    [InlineData("node.py", "node.py:import shared # want, enter", "plot.py")]
    [InlineData("node.py", "node.py:import shared # want, enter", "old/node.py:stdin # want, enter")]
    [InlineData("main.py", "node.py:__main__ # want, enter", "main.py:import node; stdin")]
    [InlineData("bin/run.py", "node.py:__main__ # want, enter", "bin/run.py:import node; stdin")]
    [InlineData("lamport.py", "node.py:class Node: pass # want, enter", "lamport.py:stdin # want, enter")]
    [InlineData("node.js", "node.js:u = 'http://x'; r = /a\\//; process.stdin", "old/node.js")]
    [InlineData("node.js", "node.js:g = \"logs/*.txt\"\nreadFileSync('/dev/stdin') /* */", "plot.js")]
    [InlineData("node.py", "node.py:mark = '#'; sys.stdin", "old/node.py")]
    [InlineData("mutex.py", "io2.py", "mutex.py:import os; import io2")]
    [InlineData("mutex.js", "wire.js", "mutex.js:const w = require('./wire.js')")]
    [InlineData("several nodes found: a.py, b.py. Choose one with --plan.", "a.py:__main__ stdin", "b.py:import a")]
    [InlineData("lamport.py", "lamport.py", "clock.py:# Called from lamport.py\n'''\nimport lamport\n'''")]
    [InlineData("lamport.js", "lamport.js", "clock.js:// Called from 'lamport.js'")]
    [InlineData("src/a.py", "plot.py:input()", "src/a.py:import b\nstdin", "src/b.py:want enter")]
    [InlineData("several nodes found: final.py, old/node.py. Choose one with --plan.", "final.py", "old/node.py")]
    [InlineData("cut.py", "plot.py:input()", "cut.py:stdin # snapshot, paid, record")]
    [InlineData(
        "several nodes found: cut.py, lock.py. Choose one with --plan.",
        "cut.py:stdin # snapshot, paid, record", "lock.py:stdin # want, enter")]
    [InlineData(
        "several nodes found: node.py, cut.py. Choose one with --plan.",
        "cut.py:stdin # snapshot, paid, record", "node.py:stdin # want, enter")]
    [InlineData(
        "several nodes found: 1/a.py, 2/a.py. Choose one with --plan.",
        "1/a.py:import b\nstdin", "1/b.py:1", "2/a.py:import b\nstdin", "2/b.py:2")]
    public void The_program_is_found_or_the_candidates_are_named(string expected, params string[] files) =>
        Rows(Folder("class", [("bob.py", ""), .. files.Select(file => file.Split(':', 2)).Select(
            file => ($"ann/{file[0]}", (object)(file is [_, var text] ? text : $"stdin # {file[0]}")))]))
            .Should().Equal($"ann||{expected}", "bob||bob.py");

    [Theory]
    [InlineData("node-1.py", "node-1.py, node.py. Choose one with --plan. node-1.py was uploaded last.")]
    [InlineData("node.py", "node (2).py, node.py. Choose one with --plan. node.py was uploaded last.")]
    public void Two_uploads_of_a_program_are_ambiguous(string second, string candidates) => Rows(Folder(
        "class", ("ann_1_9_node.py", Python), ($"ann_1_10_{second}", $"{Python}\n"), ("bob_2_7_node.py", Python)))
        .Should().Equal($"ann|1|several nodes found: {candidates}", "bob|2|node.py");

    [Fact]
    public void Identical_copies_count_once() => Rows(Folder(
        "class", ("ann_1_5_node.py", Python), ("ann_1_6_all.zip", Zip(("node.py", Python))),
        ("bob/lab.zip", Zip(("a.py", Python))), ("bob/lab/a.py", Python), ("cy_3_7_node.py", Python)))
        .Should().Equal("ann|1|all/node.py", "bob||lab/a.py", "cy|3|node.py");

    [Theory]
    [InlineData("python", "lamport.py")]
    [InlineData("python", "my-node/node.py")]
    [InlineData("python", "node.js")]
    [InlineData("csharp", "node.js")]
    public void An_untouched_template_loses_to_real_work(string language, string work)
    {
        string path = Student((work, Python));
        Starter starter = Starter.All.Single(one => one.Language == language);
        starter.Write($"{path}/ann");
        string main = $"{path}/ann/{starter.MainFile}";
        File.WriteAllText(main, File.ReadAllText(main).ReplaceLineEndings("\r\n"));

        Rows(path).Should().Equal($"ann||{work}");
    }

    [Theory]
    [InlineData("node.py", Python, "final.py", "node.py is graded, not final.py.")]
    [InlineData("node.py", Python, "final.zip", "final.zip was not unpacked: the program is outside it.")]
    [InlineData("a.py", Python, "pictures.zip", "pictures.zip was left out: it is damaged or not a zip file.")]
    [InlineData("node.py", "", "notes.txt", "node.py is empty.")]
    public void A_surprise_is_noted(string main, string text, string other, string note) =>
        Each(Student((main, text), (other, "stdin")), one => (one.MainFile, one.Notes.Single()))
            .Should().Equal((main, note));

    [Theory]
    [InlineData("stdin", "main.py is graded, not node.py.")]
    [InlineData("import node; stdin", "")]
    public void An_edited_template_is_noted_if_nothing_uses_it(string main, string note) =>
        Each(Student(("node.py", "__main__"), ("main.py", main)), one => string.Concat(one.Notes)).Should().Equal(note);

    [Theory]
    [InlineData("node.py", "")]
    [InlineData("demo.py", "demo.py is started, because it imports lamport.py.")]
    public void An_imported_node_is_not_reported_as_ungraded(string main, string note) =>
        Each(Student((main, "import lamport"), ("lamport.py", "stdin # want, enter")), one => string.Concat(one.Notes))
            .Should().Equal(note);

    [Fact]
    public void An_untouched_Python_template_of_0_11_0_is_not_graded_in_place_of_the_work()
    {
        string template =
            File.ReadAllText(Repository.PathOf("tests", "fixtures", "inputs", "lab", "starter_0.11.0.py"));

        Rows(Folder("class", ("ann/node.py", template), ("ann/lamport.py", Python), ("bob/node.py", Python)))
            .Should().Equal("ann||lamport.py", "bob||node.py");
    }

    [Fact]
    public void Notes_reach_the_CSV_file()
    {
        using StringWriter text = new();
        using Gradebook gradebook = new(text, []);

        gradebook.Add(new Submission("ann", "") { Notes = ["node.py is empty."] }, []);

        text.ToString().Should().Contain("ann,0,0,Note: node.py is empty.,ann,");
    }

    [Fact]
    public void A_script_in_the_templates_layout_runs_in_its_own_folder()
    {
        string path = Student(("node.py", Python));

        Each(path, one => (one.Folder, one.Run)).Should().Equal((Path.Combine(path, "ann"), "python3 -B node.py"));
    }

    [Fact]
    public void Nothing_is_unpacked_when_the_teachers_command_names_a_file() =>
        Each(Student(("x.rb", ""), ("report.zip", "damaged")), one => one.Problem ?? one.Run, "ruby x.rb")
            .Should().Equal("ruby x.rb");

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    [InlineData("latin1")]
    public void Java_is_converted_to_UTF_8(string name)
    {
        const string Text = $"{Java} // é";
        Encoding encoding = Encoding.GetEncoding(name);
        byte[] bytes = [.. encoding.Preamble, .. encoding.GetBytes(Text)];

        Each(Student(("Node.java", bytes)), one => File.ReadAllBytes($"{one.Folder}/Node.java"))
            .Single().Should().Equal(Encoding.UTF8.GetBytes(Text));
    }

    [Fact]
    public void A_file_gets_its_name_back_only_if_another_needs_it() => Each(
        Folder(
            "class", ("ann_1_5_main-2.py", $"import clock\nrun('part-1')\n{Python}"), ("ann_1_6_clock-2.py", ""),
            ("ann_1_7_part-1.py", "")),
        FilesOf).Single().Should().Equal("clock.py", "main-2.py", "part-1.py");

    [Fact]
    public void Java_gets_its_class_name_and_the_templates_helper() =>
        Each(Student(("Node (1).java", $"/* public class Old */ {Java}")), one => (Commands(one), FilesOf(one)))
            .Single().Should().BeEquivalentTo(
                ("javac -d out Node.java Json.java && java -cp out Node", new[] { "Json.java", "Node.java" }));

    [Theory]
    [InlineData(
        "src/edu/Main.java", "package edu; class A { } public class Main { public enum K { } void main() { } }",
        "javac -d out ./edu/Main.java && java -cp out edu.Main")]
    [InlineData("a b.java", "class Mutex { void main() { } }", "javac -d out \"./a b.java\" && java -cp out Mutex")]
    [InlineData("x/lamport.go", Go, "go build -o node ./lamport.go && ./node")]
    [InlineData(
        "x/Lab.csproj", "<AssemblyName>Mutex</AssemblyName>",
        "dotnet build -c Release -o out ./Lab.csproj && dotnet out/Mutex.dll")]
    [InlineData("Lab.cs", "Console.ReadLine();", "dotnet build -c Release -o out ./Lab.csproj && dotnet out/Lab.dll")]
    [InlineData("-c x.py", "", " && python3 \"./-c x.py\"")]
    public void Commands_follow_the_program(string name, string text, string expected) =>
        Each(Student((name, text)), one => Commands(one).Replace('\\', '/')).Should().Equal(expected);

    [Fact]
    public void A_Go_module_is_built_whole() =>
        Each(Student(("x/main.go", Go), ("x/go.mod", "")), Commands).Should().Equal("go build -o node . && ./node");

    [Theory]
    [InlineData("ann/src/main.rb", "ruby src/main.rb", "")]
    [InlineData("ann/src/main.rb", "rake", "")]
    [InlineData("ann/lab/main.rb", "ruby main.rb", "main.rb")]
    [InlineData("ann_1_5_main.rb", "ruby main.rb", "main.rb")]
    [InlineData("Ann_1_assignsubmission_file/lab/Rakefile", "rake", "Rakefile")]
    public void The_teachers_command_runs_where_its_files_are(string file, string command, string expected) =>
        Each(Folder("class", (file, "")), one => (one.Run, string.Join(' ', FilesOf(one))), command)
            .Should().Equal((command, expected));

    [Fact]
    public void The_teachers_command_runs_inside_a_zip_file() =>
        Each(Folder("class", ("ann_1_5_a.zip", Zip(("lab/Makefile", "")))), FilesOf, "./node", "make")
            .Single().Should().Equal("Makefile");

    [Fact]
    public void The_teachers_command_still_reaches_outside_the_students_folder()
    {
        string path = Student(("node.py", ""));

        Each(path, one => one.Run.Replace("\"", null), "python3 ../../run.py a/../b")
            .Should().Equal($"python3 {path}/../run.py a/../b");
    }

    [ProgramFact("sh")]
    public void A_copy_keeps_links_and_permission_to_execute()
    {
        string path = Student(("run", "#!/bin/sh"));
        Write("shared.py", "shared");
        File.CreateSymbolicLink($"{path}/ann/lib.py", "../../shared.py");
        File.CreateSymbolicLink($"{path}/ann/loop", ".");
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode($"{path}/ann/run", UnixFileMode.UserRead | UnixFileMode.UserExecute);
        }

        Each(path, one => (File.ReadAllText($"{one.Folder}/lib.py"), IsExecutable($"{one.Folder}/loop/run")), "./run")
            .Should().Equal(("shared", true));

        static bool IsExecutable(string file) => new FileInfo(file).UnixFileMode.HasFlag(UnixFileMode.UserExecute);
    }

    private static string Commands(Submission one) => one.Problem ?? $"{one.Build} && {one.Run}";

    private string Student(params (string Name, object Content)[] files) =>
        Path.GetDirectoryName(Folder("class/ann", files))!;
}
