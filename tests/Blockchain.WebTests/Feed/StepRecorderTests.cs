using Blockchain.Core.Bytes;
using Blockchain.WebUi.Feed;

namespace Blockchain.WebTests.Feed;

public sealed class StepRecorderTests : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Fact]
    public async Task What_is_recorded_can_be_opened_again()
    {
        StepLog log = new();
        log.Add("""{"event":"hello","p":1}""");
        await using (StepRecorder recorder = new(log, _file))
        {
            log.Add("""{"event":"hello","p":2}""");
        }

        StepLog opened = new();
        Recording.Read(_file, opened);
        opened.After(0).Lines.Should().Equal(log.After(0).Lines);
    }

    [Theory]
    [InlineData("", "*is empty*")]
    [InlineData("{\0}\0", "*line 1 is not UTF-8 text. Save the file as UTF-8")]
    [InlineData("hello", "*line 1: invalid JSON*")]
    [InlineData("""{"format":"other"}""", "*line 1: the trace header is missing*")]
    [InlineData("""{"format":"blockchain-steps"}""", "*has version none*")]
    [InlineData("""{"format":"blockchain-steps","version":1}""" + "\n{}", "*line 2: not a trace event*")]
    public void What_is_no_recording_is_refused_with_the_reason(string text, string expected)
    {
        File.WriteAllText(_file, text);

        Action read = () => Recording.Read(_file, new StepLog());

        read.Should().Throw<FormatFaultException>().WithMessage(expected);
    }
}
