using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Blockchain.Lab.Schedules;

/// <summary>A schedule that can be rerun against a changed node. It is stored in the header of a trace file.</summary>
public sealed partial class SavedSchedule
{
    private const string Member = "schedule";

    private static readonly ScheduleJson Json = new(new JsonSerializerOptions(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    });

    private readonly Content _content;
    private readonly EventKind[] _kinds;

    private SavedSchedule(Content content)
    {
        _content = content;
        Level level = Level.Known.FirstOrDefault(level => level.Name == content.Level)
            ?? throw new FormatException("its schedule has an unknown level");
        Level = level with { Checks = CheckNames.Parse(content.Checks) };
        _kinds = [.. content.Events.Select(one => ParseKind(one.Kind))];
        if (content.Events.Any(one => one.Ticks is < 1 or > Stall.MaxTicks))
        {
            throw new FormatException($"its schedule has a run of ticks outside 1..{Stall.MaxTicks}");
        }

        if (content.MaxCopies < 1)
        {
            throw new FormatException("its schedule allows no message on a link");
        }

        if (level.Snapshots > 0
            && !_kinds.All(kind => kind is EventKind.Pay or EventKind.Snapshot or EventKind.Deliver))
        {
            throw new FormatException("its schedule has an event that its level does not have");
        }

        if (content.Links is { } links && !(links.Length == content.Clients
            && links.Index().All(from =>
                from.Item?.All(to => to >= 1 && to <= links.Length && to != from.Index + 1) == true)
            && new Links(links).IsConnected))
        {
            throw new FormatException("its schedule has links that do not connect its clients");
        }
    }

    /// <summary>The level and properties that the schedule was found with.</summary>
    public Level Level { get; }

    internal int Length => _content.Events.Length;

    /// <summary>Reads the schedule from the first line of a trace.</summary>
    /// <exception cref="FormatException">The line has no valid schedule.</exception>
    public static SavedSchedule FromHeader(string header)
    {
        try
        {
            Content content = JsonSerializer.Deserialize(header, Json.Header)?.Schedule
                ?? throw new FormatException("it contains no schedule");
            return content.Clients is >= Search.Few and <= Search.MaxClients
                && content.Events.All(one => one is { Client: >= 1, From: >= 0 }
                    && Math.Max(one.Client, one.From) <= content.Clients)
                ? new SavedSchedule(content)
                : throw new FormatException("its schedule names a client that does not exist");
        }
        catch (JsonException fault)
        {
            throw new FormatException("its first line is not a valid trace header", fault);
        }
    }

    /// <summary>Adds the schedule to the first line of a trace.</summary>
    public string AddToHeader(string header)
    {
        JsonNode root = JsonNode.Parse(header)!;
        root[Member] = JsonSerializer.SerializeToNode(_content, Json.Content);
        return root.ToJsonString();
    }

    internal static SavedSchedule Of(Trial trial) => new(new Content(
        trial.Level.Name,
        CheckNames.Format(trial.Level.Checks),
        trial.Count,
        [
            .. trial.Choices.Select(one => new Event(
                JsonNamingPolicy.CamelCase.ConvertName($"{one.Kind}"), one.Client, one.From, one.Cause, one.Place,
                trial.MessageOf(one)?.Kind, one.Ticks > 1 ? one.Ticks : null, one.To)),
        ],
        trial.MaxCopies,
        trial.Branches?.Links.Outgoing));

    /// <summary>Applies each event that is still possible, then lets the run finish on a reliable network.</summary>
    internal (Trial Trial, int Applied) Play(Search search)
    {
        int applied = 0;
        Trial played = search.RetryFlood(() =>
        {
            (Trial trial, applied) = PlayOnce(search);
            return trial;
        });
        return (played, applied);
    }

    private (Trial Trial, int Applied) PlayOnce(Search search)
    {
        (Trial trial, int applied) = ApplyEvents(search);
        bool wasBroken = trial.Breaches.Count > 0;
        trial.Settle();

        // After a violation of order or clocks, the rest is worth showing only if it is worse.
        return wasBroken && !trial.IsOver ? ApplyEvents(search) : (trial, applied);
    }

    private (Trial Trial, int Applied) ApplyEvents(Search search)
    {
        Trial trial = search.Begin(
            Search.Unlimited(_content.Clients), links: _content.Links is { } links ? new Links(links) : null);
        trial.MaxCopies = _content.MaxCopies ?? (search.DropsCopies ? Trial.CopiesPerLink : null);
        Dictionary<int, int> positions = [];
        foreach ((int index, Event saved) in _content.Events.Index().TakeWhile(_ => !trial.IsOver))
        {
            // A fix may add or move messages, so take the closest match on the same link.
            int cause = positions.GetValueOrDefault(saved.Cause, Choice.Start);
            Sent? match = trial.OnTheWay
                .Where(one => one.From == saved.From && one.To == saved.Client && one.Message?.Kind == saved.Message)
                .MaxBy(one => (one.Cause == cause, one.Place == saved.Place));
            Choice choice = new(
                _kinds[index], saved.Client, saved.From, match?.Cause ?? cause, match?.Place ?? saved.Place)
            {
                To = saved.To,
            };
            if (trial.Apply(choice with { Ticks = choice.Kind == EventKind.Tick ? saved.Ticks ?? 1 : 1 }))
            {
                positions[index] = trial.Choices.Count - 1;
            }
        }

        return (trial, positions.Count);
    }

    // Enum.TryParse also accepts numbers and lists.
    private static EventKind ParseKind(string name) =>
        name.Trim().All(char.IsAsciiLetter) && Enum.TryParse(name, ignoreCase: true, out EventKind kind)
        && kind != EventKind.Start
            ? kind
            : throw new FormatException("its schedule has an unknown kind of event");

    private sealed record Header(Content? Schedule = null);

    private sealed record Content(
        string Level, string Checks, int Clients, Event[] Events, int? MaxCopies = null,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int[][]? Links = null);

    private sealed record Event(
        string Kind, int Client, int From, int Cause, int Place, string? Message,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? Ticks = null,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] int To = 0);

    [JsonSerializable(typeof(Header))]
    private sealed partial class ScheduleJson : JsonSerializerContext;
}
