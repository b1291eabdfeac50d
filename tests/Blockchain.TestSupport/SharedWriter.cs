namespace Blockchain.Tests;

/// <summary>Collects text that a test may read while other threads still write. A plain
/// <see cref="StringWriter"/> can throw then.</summary>
internal sealed class SharedWriter : StringWriter
{
    private readonly Lock _lock = new();

    // In a derived class, every other overload ends in one of these.
    public override void Write(char value) => Locked(() => base.Write(value));

    public override void Write(char[] buffer, int index, int count) => Locked(() => base.Write(buffer, index, count));

    public override void Write(string? value) => Locked(() => base.Write(value));

    public override void WriteLine(string? value) => Locked(() => base.WriteLine(value));

    public override string ToString()
    {
        lock (_lock)
        {
            return base.ToString();
        }
    }

    private void Locked(Action write)
    {
        lock (_lock)
        {
            write();
        }
    }
}
