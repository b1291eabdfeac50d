using System.Reflection;
using Blockchain.Client.Service;

namespace Blockchain.Tests.Client;

/// <summary>A default implementation hides a missing one. The public interface keeps those that it was released with,
/// because other programs implement it.</summary>
public sealed class SessionInterfaceTests
{
    [Fact]
    public void The_client_relies_on_no_default_that_does_nothing() =>
        typeof(ClientService).GetInterfaceMap(typeof(IClientSession)).TargetMethods
            .Where(method => method.DeclaringType!.IsInterface).Select(method => method.Name)
            .Should().Equal(nameof(IClientSession.NamesAsync));

    [Fact]
    public void The_public_interface_gains_no_default() =>
        DefaultsOf(typeof(IClientSession)).Should().BeEquivalentTo(
            "CancelAsync", "get_LacksBackup", "Join", "NamesAsync", "SubmitAsync", "SubmitAtomicAsync", "SyncAsync",
            "TryCatchUpAsync", "UpgradeLedgerAsync", "UpgradeLedgerAsync");

    [Fact]
    public void The_internal_interface_has_no_default() => DefaultsOf(typeof(IClientInternals)).Should().BeEmpty();

    private static IEnumerable<string> DefaultsOf(Type type) =>
        type.GetMethods(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
            .Where(method => !method.IsAbstract).Select(method => method.Name);
}
