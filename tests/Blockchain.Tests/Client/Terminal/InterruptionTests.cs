using System.Runtime.InteropServices;
using Blockchain.Hosting.Commands.Processes;

namespace Blockchain.Tests.Client.Terminal;

public sealed class InterruptionTests
{
    [Theory]
    [InlineData(PosixSignal.SIGHUP, true)]
    [InlineData(PosixSignal.SIGTERM, false)]
    [InlineData(PosixSignal.SIGINT, false)]
    public void A_second_signal_ends_the_process_at_once_but_for_that_of_a_closed_terminal(
        PosixSignal signal, bool goesOn)
    {
        using Interruption interruption = new();
        PosixSignalContext first = new(signal);
        PosixSignalContext second = new(signal);

        interruption.OnSignal(first);
        interruption.OnSignal(second);

        interruption.Token.IsCancellationRequested.Should().BeTrue();
        first.Cancel.Should().BeTrue("the process ends in order");
        second.Cancel.Should().Be(goesOn);
    }
}
