using Blockchain.Hosting.Commands;
using Blockchain.Tests.Terminal;

namespace Blockchain.Tests.Hosting;

/// <summary>Lines from a person whose terminal has no cursor: what is pasted there cannot be shown before it runs.
/// </summary>
public sealed class LineInputTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);
    private readonly HastyTime _time = new();
    private readonly StringWriter _refusals = new();

    [Fact]
    public async Task Lines_that_come_at_once_are_refused_together()
    {
        using LineInput input = new(new StringReader("t 2 1\nt 2 2\nq\n"), _refusals, _time);
        await input.Ended.WaitAsync(Patience);
        (await input.ReadLineAsync(CancellationToken.None)).Should().BeEmpty();
        _refusals.ToString().Should().StartWith("3 lines arrived at once, so none of them was run.");
        (await input.ReadLineAsync(CancellationToken.None)).Should().BeNull();
    }

    [Fact]
    public async Task Lines_that_are_typed_ahead_are_kept()
    {
        using LineInput input = new(new Typist("t 2 1\nq\n", _time), _refusals, _time);
        await input.Ended.WaitAsync(Patience);
        (await input.ReadLineAsync(CancellationToken.None)).Should().Be("t 2 1");
        (await input.ReadLineAsync(CancellationToken.None)).Should().Be("q");
        _refusals.ToString().Should().BeEmpty();
    }

    /// <summary>Takes a moment for each key.</summary>
    private sealed class Typist(string text, TimeProvider time) : StringReader(text)
    {
        public override int Read()
        {
            Task.Delay(TimeSpan.FromMilliseconds(100), time).GetAwaiter().GetResult();
            return base.Read();
        }
    }
}
