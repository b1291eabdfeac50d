using System.Globalization;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Simulator.Worlds;

/// <summary>Reads the text of a script, a line at a time. The simulator's README describes the lines.</summary>
internal sealed class ScriptReader
{
    private const int MostLines = 500;
    private const int MaxShown = 100;
    private const int MostMs = 60_000;
    private const string VectorsRule = "write 'clocks vectors', or leave the line out for Lamport's clocks alone";
    private static readonly string[] BetweenClients = ["REQUEST", "REPLY", "RELEASE"];
    private static readonly string[] FromTheBank = ["RECEIPT", "REFUSED"];
    private readonly List<ScriptedAct> _acts = [];
    private static readonly string[] OfABank =
        ["clocks", "without", "deposit", "messages", "disk", "inside", "lease", "stop", "replies"];

    private readonly List<ScriptedMessage> _messages = [];
    private Script _script = new();
    private string? _ofABank;

    /// <summary>Reads a script.</summary>
    /// <exception cref="FormatException">A line is not understood.</exception>
    public static Script Read(string text)
    {
        string[] lines = text.TrimStart('\ufeff').Split(["\r\n", "\r", "\n"], StringSplitOptions.None);
        if (lines.Length > MostLines)
        {
            throw new FormatException($"a script has at most {MostLines} lines");
        }

        if (lines.All(line => string.IsNullOrWhiteSpace(line.Split('#')[0])))
        {
            throw new FormatException("the scenario is empty. Add a line such as 'at 10ms 1 pays 2 5.00'");
        }

        // What a line about a client may say depends on how many there are, wherever that stands.
        ScriptReader reader = new();
        reader.ReadEach(lines, isSetting: true);
        if (reader is { _script.IsOpen: true, _ofABank: { } name })
        {
            throw new FormatException($"'{name}' is about a network with a bank; leave it out, or 'network open'");
        }

        reader.ReadEach(lines, isSetting: false);
        return reader._script with { Acts = reader._acts, Messages = reader._messages };
    }

    private void ReadEach(string[] lines, bool isSetting)
    {
        for (int i = 0; i < lines.Length; i++)
        {
            string line = lines[i].Split('#')[0].Trim();
            string[] words = line.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
            bool isAct = words.Length > 0 && (words[0] == "at" || IsMessage(words[0]));
            if (words.Length == 0 || isAct == isSetting)
            {
                continue;
            }

            try
            {
                ReadLine(words, line[words[0].Length..].Trim());
            }
            catch (FormatException fault)
            {
                string shown = Characters.Plain(line.Length > MaxShown ? $"{line[..MaxShown]}..." : line);
                throw new FormatException($"line {i + 1}, '{shown}': {fault.Message}", fault);
            }
        }
    }

    private void ReadLine(string[] words, string rest)
    {
        if (words[0] == "at")
        {
            ReadAct(words);
        }
        else if (IsMessage(words[0]))
        {
            ReadMessage(words);
        }
        else if (rest.Length == 0)
        {
            throw new FormatException($"'{words[0]}' needs something behind it, for example 'clients 3'");
        }
        else
        {
            _ofABank ??= OfABank.Contains(words[0]) ? words[0] : null;
            _script = ReadSetting(words[0], rest);
        }
    }

    private Script ReadSetting(string name, string value) => name switch
    {
        "title" => _script with { Title = Join(_script.Title, value) },
        "question" => _script with { Question = Join(_script.Question, value) },
        "look" => _script with { LookAt = Join(_script.LookAt, value) },
        "answer" => _script with { Answer = Join(_script.Answer, value) },
        "guess" => _script with { Guesses = [.. _script.Guesses, value] },
        "correct" => _script.CorrectGuess is null
            ? _script with { Guesses = [.. _script.Guesses, value], CorrectGuess = _script.Guesses.Count }
            : throw new FormatException("only one choice can be correct"),
        "replies" => _script with { AlwaysReplies = ReadOnly(value, "always", "write 'replies always', or omit it") },
        "try" => _script with { Try = Join(_script.Try, value) },
        "clocks" => _script with { HasVectors = ReadOnly(value, "vectors", VectorsRule) },
        "network" => _script with { IsOpen = ReadOnly(value, "open", "write 'network open', or leave it out") },
        "clients" => _script with { Clients = ReadClients(value) },
        "without" => _script with { Rules = ReadRules(value) },
        "deposit" => _script with { Deposit = ReadAmount(value) },
        "messages" => _script with { MessageMs = ReadTime(value) },
        "disk" => _script with { DiskMs = ReadTime(value) },
        "inside" => _script with { InsideMs = ReadTime(value) },
        "lease" => _script with { LeaseMs = ReadTime(value) },
        "end" => _script with { EndMs = ReadTime(value) },
        "stop" => _script with { StopMs = ReadTime(value) },
        _ => throw new FormatException(
            "a line begins with 'at', with the name of a message such as REQUEST, or with title, question, guess, "
                + "look, answer, try, network, clients, clocks, without, deposit, messages, disk, inside, lease, "
                + "correct, replies, end or stop"),
    };

    private void ReadAct(string[] words)
    {
        if (words.Length < 4)
        {
            throw new FormatException("write who does what when, for example 'at 10ms 1 pays 3 5.00'");
        }

        int at = ReadTime(words[1]);
        if (at >= _script.EndMs)
        {
            throw new FormatException($"the world ends at {_script.EndMs}ms; a line 'end 10s' lets it go on");
        }

        int who = ReadPlace(words[2]);
        Deed deed = ReadDeed(who, words[3], words[4..]);
        bool isOfBoth = deed is Deed.Pay or Deed.Cut or Deed.Die or Deed.Start or Deed.Sleep;
        if (!isOfBoth && deed is Deed.Mine != _script.IsOpen)
        {
            throw new FormatException(_script.IsOpen
                ? "in an open network a node 'mines', 'pays 3 5.00', 'is cut off', 'is back', 'dies', 'starts' or "
                    + "'sleeps 2s'"
                : "only nodes of an open network mine; a line 'network open' makes one");
        }

        _acts.Add(new ScriptedAct(at, who, deed));
    }

    private Deed ReadDeed(int who, string verb, string[] rest) => (verb, rest) switch
    {
        ("pays" or "looks" or "reads" or "forges" or "checks", _) when who == Limits.Bank =>
            throw new FormatException($"the bank never {verb}; only clients do"),
        ("lies", _) when who != Limits.Bank => throw new FormatException("only the bank lies; a client 'forges 7'"),
        ("pays", [var to, var amount]) =>
            new Deed.Pay(ReadOther(who, to, "a client pays another client"), ReadAmount(amount)),
        ("mines", []) => new Deed.Mine(),
        ("looks", []) => new Deed.Look(),
        ("reads", []) => new Deed.Read(),
        ("forges", [var block]) when int.TryParse(block, NumberStyles.None, CultureInfo.InvariantCulture, out int at) =>
            new Deed.Forge(at),
        ("checks", [var whose]) => new Deed.Check(ReadOther(who, whose, "a client checks the copy of another client")),
        ("lies", ["to", var client]) => new Deed.Lie(ReadOther(who, client, "the bank lies to a client")),
        ("is", ["cut", "off"]) => new Deed.Cut(IsOver: false),
        ("is", ["back"]) => new Deed.Cut(IsOver: true),
        ("dies", []) => new Deed.Die(),
        ("starts", []) => new Deed.Start(),
        ("sleeps", [var time]) => new Deed.Sleep(ReadTime(time)),
        _ => throw new FormatException(
            "write 'pays 3 5.00', 'looks', 'reads', 'forges 7', 'checks 2', 'lies to 3', 'is cut off', 'is back', "
                + "'dies', 'starts' or 'sleeps 2s'"),
    };

    private void ReadMessage(string[] words)
    {
        if (_script.IsOpen)
        {
            throw new FormatException("in an open network chance says how long a message takes");
        }

        if (words is not [var name, var sender, "to", var receiver, ("takes" or "is") and var verb, var end]
            || (verb == "is" && end != "lost"))
        {
            throw new FormatException($"write '{words[0]} 1 to 2 takes 200ms' or '{words[0]} 1 to 2 is lost'");
        }

        int from = ReadPlace(sender);
        int to = ReadPlace(receiver);
        (bool bankSends, bool bankReceives) = (FromTheBank.Contains(name), name == "APPLY");
        if (from == Limits.Bank != bankSends || to == Limits.Bank != bankReceives || from == to)
        {
            string way = bankSends ? "from the bank to a client" : bankReceives ? "from a client to the bank"
                : "from a client to another";
            throw new FormatException($"{name} goes {way}");
        }

        _messages.Add(new ScriptedMessage(name, from, to, verb == "is" ? null : ReadTime(end)));
    }

    private static bool IsMessage(string word) =>
        BetweenClients.Contains(word) || FromTheBank.Contains(word) || word == "APPLY";

    private static string Join(string before, string more) => before.Length == 0 ? more : $"{before} {more}";

    private static int ReadClients(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int clients)
            && clients is >= 1 and <= SoakOptions.MaxClients
            ? clients
            : throw new FormatException($"a world has 1 to {SoakOptions.MaxClients} clients");

    private static ProtocolRules ReadRules(string text) => SoakOptions.TryParseWithout(text, out ProtocolRules rules)
        ? rules
        : throw new FormatException(
            $"the rules that can be taken out are {string.Join(", ", RuleWords.Each(ProtocolRules.All))}; "
                + "between two of them stands a comma");

    private static Money ReadAmount(string text) => Money.Parse(text, out Money amount) is var fault
        && fault == AmountFault.None
        ? amount
        : throw new FormatException(Money.Describe(fault));

    private static int ReadTime(string text)
    {
        int unit = text.EndsWith("ms", StringComparison.Ordinal) ? 1 : text.EndsWith('s') ? 1_000 : 0;
        string digits = text.TrimEnd('m', 's');
        bool isTime = int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out int number)
            && unit > 0 && digits.Length + (unit == 1 ? 2 : 1) == text.Length && number <= MostMs / unit;
        return isTime
            ? number * unit
            : throw new FormatException(
                $"'{text}' is no time; write 200ms or 2s, and at most {MostMs / 1_000}s");
    }

    private static bool ReadOnly(string text, string word, string rule) =>
        text == word ? true : throw new FormatException(rule);

    private int ReadOther(int who, string text, string rule)
    {
        int other = ReadPlace(text);
        return other != Limits.Bank && other != who ? other : throw new FormatException(rule);
    }

    private int ReadPlace(string text)
    {
        if (text == "bank" && !_script.IsOpen)
        {
            return Limits.Bank;
        }

        return int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int client)
            && client >= 1 && client <= _script.Clients
            ? client
            : throw new FormatException(
                $"'{text}' is nobody here; there are {(_script.IsOpen ? "nodes" : "the bank and the clients")} 1 to "
                    + $"{_script.Clients}, and a line 'clients 5' makes more");
    }
}
