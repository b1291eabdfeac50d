using System.CommandLine;
using Blockchain.Core.Bytes;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Open.Applications.Nodes;
using Blockchain.Open.Core;

namespace Blockchain.Open.Applications.Verbs;

/// <summary>Settings that the applications of the open network share.</summary>
public static class OpenSettings
{
    /// <summary>The node that is asked.</summary>
    public static Setting<Uri?> Node() => new(
        "--node", "Address of a node. Defaults to the local node.", "URL", null, ReadUrl);

    /// <summary>Where that node is.</summary>
    /// <param name="named">What <see cref="Node"/> says.</param>
    /// <param name="data">What --data says.</param>
    internal static async Task<Uri> FindNodeAsync(Uri? named, string? data, CancellationToken cancellation) => named
        ?? await new RunningNodes(DataFolders.Find(data).Nodes).FindAsync(cancellation)
        ?? RunningNodes.Usual;

    /// <summary>The nodes that are asked.</summary>
    public static Option<string[]> Nodes() => new("--node")
    {
        Description = "Address of a node. Repeatable. Defaults to all local nodes.",
        HelpName = "URL",
    };

    /// <summary>What <see cref="Nodes"/> says.</summary>
    internal static IReadOnlyList<Uri> ReadNodes(SettingsReader settings, Option<string[]> nodes)
    {
        List<Uri> urls = [];
        foreach (string text in settings.ReadAll(nodes))
        {
            try
            {
                urls.Add(ReadUrl(text));
            }
            catch (FormatException fault)
            {
                settings.Fault($"--node '{text}': {fault.Message}");
            }
        }

        return urls;
    }

    /// <summary>Nothing is printed while it runs.</summary>
    public static Option<bool> Quiet() => new("--quiet")
    {
        Description = "Do not print activity after startup, for running as a service.",
    };

    /// <summary>Confirmations that are waited for.</summary>
    public static Setting<int> Confirmations() => new(
        "--confirmations", "Confirmations to wait for, 1 to 1000.", "N", "1",
        Texts.Number(1, 1_000));

    /// <summary>The longest wait for confirmations.</summary>
    public static Setting<TimeSpan> Patience() => new(
        "--patience", "Timeout for confirmations.", "DURATION", "10m", Texts.PositiveDuration);

    /// <summary>A fee.</summary>
    public static Setting<Coins?> Fee() => new(
        "--fee", "Transaction fee. Defaults to a small amount per byte.", "AMOUNT", null,
        text => ReadFee(text));

    /// <summary>"http://127.0.0.1:8100"; the scheme may be left out.</summary>
    public static Uri ReadUrl(string text)
    {
        string full = text.Contains("://", StringComparison.Ordinal) ? text : $"http://{text}";
        return Uri.TryCreate(full, UriKind.Absolute, out Uri? url)
            && url.Scheme is "http" or "https"
            && url.PathAndQuery == "/"
            ? Secrets.WithoutUser(url)
            : throw new FormatException(
                $"expected a node address as http://HOST:PORT, for example http://{RunningNodes.Usual.Authority}");
    }

    /// <summary>An amount that is paid.</summary>
    public static Coins ReadAmount(string text) => Coins.Parse(text, out Coins amount) is var fault
        && fault == AmountFault.None
        ? amount
        : throw new FormatException(Coins.Describe(fault));

    /// <summary>A range of durations: "3s..10s", or one.</summary>
    public static (TimeSpan From, TimeSpan To) ReadInterval(string text)
    {
        string[] ends = text.Split("..", 2);
        TimeSpan from = Texts.Duration(ends[0]);
        TimeSpan to = Texts.Duration(ends[^1]);
        return from <= to
            ? (from, to)
            : throw new FormatException("expected a range such as 3s..10s, shortest first");
    }

    private static Coins ReadFee(string text)
    {
        AmountFault fault = Coins.Parse(text, out Coins fee);
        bool isZero = fault == AmountFault.NotPositive && !text.TrimStart().StartsWith('-');
        return fault switch
        {
            AmountFault.None => fee,
            AmountFault.NotPositive when isZero => Coins.Zero,
            AmountFault.NotPositive => throw new FormatException("the fee must be 0 or more"),
            _ => throw new FormatException(Coins.Describe(fault)),
        };
    }
}
