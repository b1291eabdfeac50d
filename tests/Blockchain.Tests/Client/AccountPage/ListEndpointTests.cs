using System.Text;
using Blockchain.Browser;
using Blockchain.Client.AccountPage;
using Blockchain.Tests.Scenarios.Mandates;

namespace Blockchain.Tests.Client.AccountPage;

[Slow]
public sealed class ListEndpointTests
{
    private const string Tea = "to,amount\nben,1.00\n";
    private const string SimilarBox = "check \"Allow keys that resemble earlier ones\"";

    [Fact]
    public async Task Messages_name_the_controls_of_the_page_and_no_option()
    {
        await using Club club = await Club.StartAsync("ann", "ben");
        await SendAsync(club, Tea, "key=jan&reviewed=1");
        await SendAsync(club, "to,amount,key\nben,2,007\n", "reviewed=2");
        await club.RunAsync("ben", "allow ann 1");
        await SendAsync(club, "from,amount,key\nben,3,008\n", "reviewed=0&collect=true");
        (string List, string Query, string Advice)[] cases =
        [
            (Tea, "key=Jan", SimilarBox),
            ("to,amount,key\nben,2,7\n", "", SimilarBox),
            ("from,amount,key\nben,3,8\n", "collect=true", SimilarBox),
            ("to,amount\nben,1.50\n", "key=jan", "A new list name books every row again"),
            (Tea, $"key={new string('x', 25)}", "a list name has at most"),
            ("to,amount,key\nben,1,a\n", "key=feb", "A list name is only for"),
            ("to,amount,key\nben,-1,a\n", "", "\"Rows to use\" under Columns"),
            ("to,amount,key\nben,1,a,extra\n", "", "\"Does not matter\" for column #4"),
        ];

        foreach ((string list, string query, string advice) in cases)
        {
            (await ReadMessagesAsync(club, list, query)).Should().Contain(advice).And.NotContainAny("--", "prefix");
        }
    }

    [Fact]
    public async Task Rows_that_were_just_paid_under_another_name_are_marked_and_can_be_paid_again()
    {
        await using Club club = await Club.StartAsync("ann", "ben", "cem");
        await SendAsync(club, Tea, "key=jan&reviewed=1");
        const string Longer = "to,amount\nben,1.00\nben,1.00\nben,2.00\ncem,1.00\n";

        ListAnswer renamed = await SendAsync(club, Longer, "key=tea");

        renamed.Doubts.Should().ContainSingle().Which.Should().StartWith("You just paid 1 of these rows");
        renamed.Rows.Where(row => row.Note is not null).Select(row => row.Line).Should().Equal(2);
        (await SendAsync(club, Longer, "key=jan")).Doubts.Should().BeEmpty("its own paid row is no twin");
        (await SendAsync(club, Longer, "key=tea&reviewed=5")).Rows.Should().OnlyContain(row => row.Status == "Success");
    }

    private static async Task<string> ReadMessagesAsync(Club club, string list, string query)
    {
        try
        {
            ListAnswer answer = await SendAsync(club, list, query);
            return string.Join('\n', [.. answer.Errors, .. answer.Warnings, .. answer.Rows.Select(row => row.Reason)]);
        }
        catch (InvalidDataException error)
        {
            return error.Message;
        }
    }

    private static async Task<ListAnswer> SendAsync(Club club, string list, string query)
    {
        string[] given = query.Split(['&', '='], StringSplitOptions.RemoveEmptyEntries);
        string[] mode = given.Contains("collect") ? [] : ["collect", "false"];
        TabRequest request = new([.. given, .. mode, "allowSimilar", "false"], [], Encoding.UTF8.GetBytes(list));
        return (await ListEndpoint.RunAsync(request, club["ann"].Application)).Body
            .Should().BeOfType<ListAnswer>().Subject;
    }
}
