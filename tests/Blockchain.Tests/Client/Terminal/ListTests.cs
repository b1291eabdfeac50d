using System.Text;
using Blockchain.Client.Hosting.Prompt;
using Blockchain.Core.Protocol;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Client.Terminal;

/// <summary>Lists of payments, paid by one client of three in memory that has 10.00.</summary>
public sealed class ListTests : IDisposable
{
    private readonly TestNetwork _network = new();
    private readonly FakeSession _session;
    private readonly TemporaryFolder _folder = new();
    private readonly string _file;

    public ListTests()
    {
        _session = new FakeSession(_network, 1);
        _file = _folder.File("list.csv");
    }

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_list_is_paid_in_one_critical_section_and_a_second_time_it_pays_nothing()
    {
        Write("to,amount,key,memo\nclient-2,1.50,a1,\"rent, May\"\n3,2,a2,\n");

        (int exit, string first) = await RunAsync($"pay '{_file}'");
        (_, string again) = await RunAsync($"pay '{_file}'; b");

        exit.Should().Be(0);
        first.Should().Be(
            """
            line  to        amount  key  status   block  memo
               2  client-2    1.50  a1   SUCCESS     10  rent, May
               3  client-3    2.00  a2   SUCCESS     11
            3.50 in all: 2 SUCCESS

            """);
        again.Should().Contain("3.50 in all: 2 PAID_BEFORE\n").And.EndWith("1  client-1  6.50\n");
        _network.Clients[0].Events.OfType<ClientEvent.Requested>().Should().ContainSingle()
            .Which.Transfers[0].Memo.Should().Be("rent, May");
    }

    [Fact]
    public async Task A_dry_run_shows_what_would_be_paid_and_pays_nothing()
    {
        Write("Key;To;Amount\r\na1;2;1.50\r\n;;\r\n");

        (int exit, string output) = await RunAsync($"pay '{_file}' --dry-run; b", json: true);

        exit.Should().Be(0);
        output.Should().Be(
            """{"command":"pay","dryRun":true,"payments":[{"line":2,"to":2,"amount":"1.50","key":"a1","""
            + "\"status\":\"READY\",\"reason\":null,\"index\":null,\"memo\":\"\"}],\"total\":\"1.50\","
            + "\"warnings\":[]}\n"
            + """{"command":"balance","account":1,"balance":"10.00"}""" + "\n");
    }

    [Theory]
    [InlineData("2,1,a\nnobody,1,b\n2,-1,c\n2,1,\n2,1,a\n1,1,d",
        "line 3: there is no account named nobody.*|line 4: -1 is refused: *negative.*|line 5: the row has no key.*"
        + "|line 6: the key a repeats that of line 2.|line 7: *cannot pay itself.*|* has 5 errors: nothing was paid.")]
    [InlineData("2,6,a\n3,5,b", "* needs 11.00 and the account has 10.00: nothing was paid.")]
    [InlineData("2,6,a\n3,\"5\"x,b", "line 3: a quote is unclosed or misplaced.*|* has 1 error: nothing was paid.")]
    public async Task A_list_with_anything_wrong_is_not_paid_and_says_what(string lines, string faults)
    {
        Write($"to,amount,key\n{lines}\n");

        (int exit, string output) = await RunAsync($"pay '{_file}'; b", keepGoing: true);

        exit.Should().Be(1);
        output.TrimEnd().Split('\n').Should().HaveCount(faults.Split('|').Length + 1);
        output.Should().Match($"{faults.Replace('|', '\n')}\n1  client-1  10.00\n");
    }

    [Theory]
    [InlineData("to,amount,memo", "*names no column 'key'*")]
    [InlineData("to,amount,key,mem", "*ignored columns: 'mem' (did you mean memo?)*")]
    [InlineData("from,amount,key", "*Check the command*'collect'*")]
    [InlineData("", "*has no heading row*")]
    public async Task A_file_that_is_no_list_is_refused_with_the_reason(string head, string fault)
    {
        Write(head);
        (await RunAsync($"pay '{_file}'")).Output.Should().Match(fault);
        File.WriteAllBytes(_file, Encoding.Latin1.GetBytes("to,amount,key,memo\n2,1,a,M\u0081ller"));
        (await RunAsync($"pay '{_file}'")).Output.Should().Contain("line 2 is not UTF-8");
        (await RunAsync("pay nowhere.csv")).Output.Should().StartWith("nowhere.csv cannot be paid: ");
        (await RunAsync("pay .")).Output.Should().StartWith(". cannot be paid: it is a folder.");
    }

    [Fact]
    public async Task A_key_that_stands_for_another_payment_is_named_with_it()
    {
        await RunAsync("t 2 1 --key a1");
        Write("to,amount,key\n3,1,a1\n");
        (await RunAsync($"pay '{_file}'")).Output.Should().StartWith(
            "line 2: the idempotency key a1 belongs to another transfer (block 10: client-1 pays client-2 1.00).");
    }

    private void Write(string text) => File.WriteAllText(_file, text);

    private async Task<(int Exit, string Output)> RunAsync(string script, bool json = false, bool keepGoing = false)
    {
        using StringReader input = new(script);
        using StringWriter output = new() { NewLine = "\n" };
        ScriptSession session = new(
            _session, input, output, output, new ScriptOptions(json, keepGoing), TimeProvider.System);
        return (await session.RunAsync(default), output.ToString());
    }
}
