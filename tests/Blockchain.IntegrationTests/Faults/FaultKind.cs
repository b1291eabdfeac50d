namespace Blockchain.IntegrationTests.Faults;

/// <summary>What a <see cref="FaultSchedule"/> can do to a network.</summary>
internal enum FaultKind
{
    KillBank,
    KillClient,
    StopClient,
    CutBankLink,
    CutPeerLinks,
    Delay,
    StopBank,
    PartitionClient,
}
