using Blockchain.Cli.Demo;

namespace Blockchain.Tests.Client;

public sealed class DemoResponseTests
{
    [Theory]
    [InlineData("""{"command":"transfer","earlier":true}""", true)]
    [InlineData("""{"command":"transfer","earlier":true,"note":"suspended"}""", true)]
    [InlineData("""{"command":"transfer","memo":"earlier"}""", false)]
    [InlineData("""{"command":"chain","earlier":12}""", false)]
    public void A_transfer_of_an_earlier_run_is_recognized_by_its_field(string line, bool expected) =>
        ChildClient.IsEarlierTransfer(line).Should().Be(expected);
}
