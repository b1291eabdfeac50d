using Blockchain.Hosting.Terminal;
using Blockchain.Tests.Terminal;

namespace Blockchain.Tests.Client.Terminal;

/// <summary>What is pasted is text, marked by the terminal or not: nothing in it acts before a person presses
/// Enter.</summary>
public sealed class PasteTests : IDisposable
{
    private const string Start = "\u001b[200~";
    private const string End = "\u001b[201~";
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);
    private readonly FakeTerminal _terminal = new(columns: 100);
    private readonly LineEditor _editor;

    public PasteTests()
    {
        _editor = new LineEditor(_terminal, new LineHistory(null), Complete);
    }

    private Screen Screen => _terminal.Screen;

    public void Dispose() => _terminal.Dispose();

    [Theory]
    [InlineData("t 2 1\t2\r", "t 2 1 2")]
    [InlineData("t\t2\t1\t7", "t 2 1 7")]
    [InlineData("t 2 1\t\r", "t 2 1 ")]
    [InlineData("t 2 1\t\t2\t\r\n", "t 2 1  2 ")]
    [InlineData("t 2 1 日本😀e\u0301\t2", "t 2 1 日本😀e\u0301 2")]
    public async Task A_row_of_a_spreadsheet_keeps_its_columns_and_waits_for_enter(string pasted, string line)
    {
        foreach (string burst in (string[])[Start + pasted + End, pasted])
        {
            Task<string?> read = ReadAsync();
            _terminal.Burst(burst);
            await Screen.UntilLineAsync($"> {line}|");
            read.IsCompleted.Should().BeFalse();
            _terminal.Type("\r");
            (await read.WaitAsync(Patience)).Should().Be(line);
        }
    }

    [Theory]
    [InlineData(Start, End)]
    [InlineData("", "")]
    public async Task Each_pasted_line_waits_for_an_enter_of_its_own(string start, string end)
    {
        Task<string?> first = ReadAsync();
        _terminal.Burst($"{start}one\r\r\ntwo\rthree\r{end}");
        await Screen.UntilRowAsync("  Pasted 3 lines. Each Enter runs one; Ctrl-C discards them all.");
        await Screen.UntilLineAsync("> one|");
        first.IsCompleted.Should().BeFalse();
        _terminal.Type("\r");
        (await first.WaitAsync(Patience)).Should().Be("one");

        Task<string?> second = ReadAsync();
        await Screen.UntilLineAsync("> two|");
        second.IsCompleted.Should().BeFalse();
        _terminal.Type("\u0003");
        await Screen.UntilRowAsync("> two^C");
        _terminal.Type("x\r");
        (await second.WaitAsync(Patience)).Should().Be("x");

        _ = ReadAsync();
        await Screen.UntilLineAsync("> |");
        Screen.Line.Should().Be("> |", "Ctrl-C has dropped the third line");
    }

    [Fact]
    public async Task Control_characters_in_a_paste_neither_act_nor_join_what_stands_beside_them()
    {
        Task<string?> line = ReadAsync();
        _terminal.Type("t ");
        _terminal.Burst($"{Start}2 1\u000b0\u0003\u0004\u0015\u007f\u0000\u009b\u202e\u001b[31mx{End}");
        await Screen.UntilLineAsync("> t 2 1 0        [31mx|");
        line.IsCompleted.Should().BeFalse();
        Screen.Raw.Should().NotContain("\u001b[31m").And.NotContain("\u202e").And.NotContain("\u009b");
    }

    [Fact]
    public async Task Ctrl_C_in_a_paste_interrupts_no_command()
    {
        bool interrupted = false;
        _editor.Interrupted += () => interrupted = true;
        Task<string?> line = ReadAsync();
        _terminal.Type("slow\r");
        await line.WaitAsync(Patience);
        _terminal.Burst($"{Start}a\u0003b{End}");
        _ = ReadAsync();
        await Screen.UntilLineAsync("> a b|");
        interrupted.Should().BeFalse();
    }

    [Fact]
    public async Task A_paste_without_its_end_is_left_out_and_keys_act_again()
    {
        Task<string?> line = ReadAsync();
        _terminal.Type("b");
        _terminal.Burst($"{Start}t 2 1");
        await Screen.UntilRowAsync("  the end of the pasted text is missing, so nothing was pasted. Paste it again.");
        _terminal.Burst($"{Start}t 2 1{Start} 2{End}{End}");
        _terminal.Type("\r");
        (await line.WaitAsync(Patience)).Should().Be("b 2");
    }

    [Fact]
    public async Task A_paste_is_taken_whole_or_not_at_all()
    {
        Task<string?> line = ReadAsync();
        string longest = new('x', InputReader.LongestPaste);
        _terminal.Burst($"{Start}{longest}x{End}");
        await Screen.UntilRowAsync("  the pasted text is longer than 16384 characters, so nothing was pasted.");
        await Screen.UntilLineAsync("> |");
        _terminal.Burst($"{Start}{longest}{End}");
        _terminal.Type("\r");
        (await line.WaitAsync(Patience)).Should().Be(longest);
    }

    [Fact]
    public async Task A_script_that_sends_a_line_with_its_enter_has_it_read()
    {
        Task<string?> line = ReadAsync();
        _terminal.Burst("t 2 1\r");
        (await line.WaitAsync(Patience)).Should().Be("t 2 1");
    }

    [Fact]
    public async Task Keys_that_are_held_down_and_escape_act_as_ever()
    {
        Task<string?> line = ReadAsync();
        _terminal.Burst("ab\u007f\u007f\u007fcom\t\t");
        await Screen.UntilLineAsync("> completed |");
        _terminal.Burst("\u001b[20x");
        _terminal.Burst("\r\r\r");
        (await line.WaitAsync(Patience)).Should().Be("completed [20x");
    }

    [Fact]
    public async Task A_tab_that_completes_nothing_keeps_what_comes_behind_it_apart()
    {
        Task<string?> line = ReadAsync();
        _terminal.Type("t 2 1\t");
        await Screen.UntilLineAsync("> t 2 1 |");
        _terminal.Type("2\r");
        (await line.WaitAsync(Patience)).Should().Be("t 2 1 2");

        line = ReadAsync();
        _terminal.Type("t 2 1234\u0002\u0002\t");
        await Screen.UntilLineAsync("> t 2 12|34");
        _terminal.Type("\r");
        (await line.WaitAsync(Patience)).Should().Be("t 2 1234", "a tab in a number does not cut it");
    }

    private static string[] Complete(string before) => before == "com" ? ["completed"] : [];

    private Task<string?> ReadAsync() => Task.Run(() => _editor.ReadLine(() => "> "));
}
