using Blockchain.Simulator.Worlds;

namespace Blockchain.Simulator.Lessons;

/// <summary>A scripted world with a question, for lectures.</summary>
/// <param name="Text">Its script as text, to be shown and changed.</param>
public sealed record Lesson(string Name, string Text)
{
    /// <summary>All lessons, in the order in which they are taught.</summary>
    public static IReadOnlyList<Lesson> All { get; } =
    [
        .. new[]
        {
            "tie", "asked-first", "vectors", "waiting", "overtaken", "spared", "rehash", "unanswered", "killed",
            "asleep", "forgotten", "copy", "changed", "two-histories", "no-bank", "final",
        }.Select(Load),
    ];

    /// <summary>The world, with title, question and answer.</summary>
    public Script Script { get; } = Script.Read(Text);

    private static Lesson Load(string name)
    {
        using StreamReader reader = new(typeof(Lesson).Assembly.GetManifestResourceStream($"{name}.world")!);
        return new Lesson(name, reader.ReadToEnd());
    }
}
