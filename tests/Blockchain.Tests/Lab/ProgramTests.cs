using System.Diagnostics;
using Blockchain.Lab.Exams;
using Blockchain.Lab.Programs;
using Blockchain.Lab.Schedules;
using Blockchain.Lab.Starters;

namespace Blockchain.Tests.Lab;

/// <summary>Programs that are no nodes: each gets a sentence that says what to do, and nothing of it stays.</summary>
public sealed class ProgramTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(120);

    [ProgramTheory("python3")]
    [InlineData("prints", "print('I got', line, flush=True)", "the response is not a JSON object")]
    [InlineData("says too much", "print('{}'); print('{}', flush=True)", "printed two responses to one input")]
    [InlineData("ends", "raise SystemExit('no idea')", "the program exited with code 1")]
    [InlineData("says why it ends", "raise SystemExit('no idea')", "and it printed\n    no idea")]
    [InlineData("notes half a character", "print('{\"note\":\"\\\\ud800\"}')", "an unpaired surrogate")]
    [InlineData("floods", "sys.stdout.write('x' * 100_000)", "a response is longer than 64 KiB")]
    [InlineData("misspells", "print('{\"sned\":[]}')", "unknown field \"sned\"")]
    [InlineData("talks to itself", "print('{\"send\":[{\"to\":7}]}')", "\"to\" must be the number of another client")]
    public void A_program_that_breaks_the_contract_is_told_how(string what, string body, string words)
    {
        Verdict verdict = Judge(body, Patience);

        verdict.Broken.Should().Be(Rule.Program, "it {0}", what);
        $"{verdict.Summary}\n{verdict.Explanation}".Should().Contain(words);
    }

    [ProgramFact("python3")]
    public void A_program_that_does_not_answer_is_ended_with_all_that_it_started()
    {
        using TemporaryFolder folder = new();
        string file = folder.File("pid");

        // The child has left its parent, and its group.
        Verdict verdict = Judge(
            "import subprocess; open('" + file + "', 'w').write(str(subprocess.Popen(['sleep', '600'], "
                + "start_new_session=True, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL).pid)); "
                + "import os; os.fork() or os._exit(0)",
            TimeSpan.FromSeconds(5));

        verdict.Summary.Should().ContainAny("no response within", "the program exited");
        int child = int.Parse(File.ReadAllText(file));
        SpinWait.SpinUntil(() => IsOver(child), Patience).Should().BeTrue("it is ended, too");
    }

    [ProgramFact("python3")]
    public void A_program_that_goes_on_without_an_end_of_its_line_is_ended()
    {
        // The timeout includes startup, and Python can take all of it on a busy machine.
        using NodeProcess node = new(
            "sh -c \"echo spinning >&2; while printf ' '; do sleep 0.05; done\"", TimeSpan.FromSeconds(1), default);

        Assert.Throws<ProgramFaultException>(() => node.Ask(["{}"]))
            .Message.Should().ContainAll("no response within 1 s", "spinning");
    }

    [Fact]
    public void What_a_program_says_cannot_reach_the_terminal_as_a_command()
    {
        Answer answer = Answer.Read(
            """{"note":"a\u001b[2J","send":[{"to":2,"kind":"b\nledger passed"}]}""", "{}", me: 1, count: 3);

        answer.Note.Should().Be("a [2J");
        answer.Send[0].Kind.Should().Be("b ledger passed");
    }

    [Fact]
    public void Fields_in_another_order_are_the_same_answer()
    {
        Answer one = Read("""{"send":[{"to":2,"kind":"release","clock":4,"paid":{"to":3,"by":1}}],"enter":false}""");
        Answer other = Read("""{"enter":false,"send":[{"paid":{"by":1,"to":3},"clock":4,"to":2,"kind":"release"}]}""");

        one.Meaning.Should().Be(other.Meaning, "a map of Java has another order in each run");
        one.Send[0].Fields.Should().Be(""","kind":"release","clock":4,"paid":{"by":1,"to":3}""");

        static Answer Read(string line) => Answer.Read(line, "{}", me: 1, count: 3);
    }

    [Fact]
    public void A_program_that_is_not_there_is_named()
    {
        Action start = () => new NodeProcess("no-such-program node.py", Patience, CancellationToken.None);

        start.Should().Throw<ProgramFaultException>().WithMessage("'no-such-program node.py' cannot be started: *");
    }

    [ProgramFact("python3")]
    public void The_beginning_in_Python_runs_and_lacks_only_the_algorithm() => Begins("python");

    [ProgramFact("node")]
    public void The_beginning_in_JavaScript_runs_and_lacks_only_the_algorithm() => Begins("javascript");

    [ProgramFact("javac", isLong: true)]
    [Trait("Stage", "starters")]
    public void The_beginning_in_Java_runs_and_lacks_only_the_algorithm() => Begins("java");

    [ProgramFact("go", isLong: true)]
    [Trait("Stage", "starters")]
    public void The_beginning_in_Go_runs_and_lacks_only_the_algorithm() => Begins("go");

    [ProgramFact("dotnet", isLong: true)]
    [Trait("Stage", "starters")]
    public void The_beginning_in_CSharp_runs_and_lacks_only_the_algorithm() => Begins("csharp");

    // Whoever inherited it may take a moment to bury it.
    private static bool IsOver(int id) => !Process.GetProcesses().Any(one => one.Id == id);

    private static Verdict Judge(string body, TimeSpan patience)
    {
        using TemporaryFolder folder = new();
        string file = folder.File("node.py");
        File.WriteAllText(file, $"import sys\nfor line in sys.stdin:\n    {body}\n    sys.stdout.flush()\n");
        return ExamTests.Judge(
            () => new NodeProcess($"python3 \"{file}\"", patience, CancellationToken.None), "exclusion", last: 1);
    }

    private static void Begins(string language)
    {
        using TemporaryFolder folder = new();
        Starter starter = Starter.All.Single(one => one.Language == language);
        starter.Write(folder.Path);
        if (starter.Build.Length > 0)
        {
            using Process build = Process.Start("sh", ["-c", $"cd '{folder.Path}' && {starter.Build}"]);
            build.WaitForExit();
            build.ExitCode.Should().Be(0);
        }

        Verdict verdict = ExamTests.Judge(
            () => new NodeProcess(
                $"sh -c \"cd '{folder.Path}' && exec {starter.Run}\"", Patience, CancellationToken.None),
            "exclusion",
            last: 1);

        verdict.Broken.Should().Be(Rule.Progress, verdict.Explanation);
        verdict.Explanation.Should().StartWith("It has sent no request.");
        File.ReadAllText(folder.File(".github/workflows/lab.yml")).Should().Contain($"--node \"{starter.Run}\"");
        Action again = () => starter.Write(folder.Path);
        again.Should().Throw<IOException>().WithMessage("* already exists. Choose another folder.");
    }
}
