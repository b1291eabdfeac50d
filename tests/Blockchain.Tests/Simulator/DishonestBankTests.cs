using System.Reflection;
using Blockchain.Core;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Simulator.Worlds;

namespace Blockchain.Tests.Simulator;

public sealed class DishonestBankTests
{
    [Slow]
    [Fact]
    public void Clients_stay_correct_or_raise_the_alarm_whatever_kind_of_answer_the_bank_falsifies()
    {
        // Queries assert nothing.
        HashSet<string> kinds =
        [
            nameof(ClientInput.Joined), nameof(ClientInput.JoinFailed), nameof(ClientInput.Fetched),
            nameof(JoinRequest), nameof(ToBank.Apply.Predecessor),
            .. typeof(FromBank).GetNestedTypes(BindingFlags.Public | BindingFlags.NonPublic)
                .Where(kind => kind.IsAssignableTo(typeof(FromBank)) && !kind.IsAssignableTo(typeof(FromBank.Query)))
                .Select(kind => kind.Name),
        ];
        WorldOptions options = new(3, Fault.Liar | Fault.Follow | Fault.Firewall, ProtocolRules.All);
        Coverage coverage = new();

        for (ulong seed = 1; seed <= 3_000 && kinds.Count > 0; seed++)
        {
            World world = new(seed, options, null);
            world.Invoking(each => each.Run()).Should().NotThrow($"seed {seed}");
            kinds.ExceptWith(world.Dishonesty.Falsified);
            coverage.Add(world.Coverage);
        }

        kinds.Should().BeEmpty();
        coverage[Happening.ExposedBank].Should().BePositive();
        coverage[Happening.Confirmation].Should().BePositive();
    }

    [Fact]
    public void Followers_that_cannot_dial_each_other_expose_a_split_view()
    {
        // With two clients behind firewalls, neither accepts connections.
        WorldOptions options = new(2, Fault.Follow | Fault.Firewall, ProtocolRules.All);
        World[] worlds =
        [
            .. Enumerable.Range(1, 200).Select(seed => new World((ulong)seed, options, null))
                .Where(world => world.Plan.Chosen == options.Allowed && world.Followers.EndsWithFork),
        ];

        Array.ForEach(worlds, world => world.Run());

        worlds.SelectMany(world => world.Clients).Should().OnlyContain(client => !client.IsDialable);
        worlds.Sum(world => world.Coverage[Happening.FollowerFork]).Should().BePositive();
    }
}
