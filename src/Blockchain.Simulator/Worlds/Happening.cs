namespace Blockchain.Simulator.Worlds;

/// <summary>What a simulated world counts, to show that its faults and the protocol's answers to them did
/// happen.</summary>
public enum Happening
{
    /// <summary>Steps of clients and bank.</summary>
    Step,

    /// <summary>Transfers accepted by clients.</summary>
    AcceptedTransfer,

    /// <summary>Transfers that a client refused without asking anybody.</summary>
    RejectedTransfer,

    /// <summary>Transfers that moved money.</summary>
    Success,

    /// <summary>Transfers recorded as aborted.</summary>
    Abort,

    /// <summary>Requests that carried more than one transfer.</summary>
    Batch,

    /// <summary>Balances read at the bank.</summary>
    BalanceRead,

    /// <summary>Critical sections entered.</summary>
    Entered,

    /// <summary>Views made by the bank.</summary>
    View,

    /// <summary>Members that a view took out though they had not said goodbye.</summary>
    Eviction,

    /// <summary>Evictions by the operator of members that were well.</summary>
    WrongEviction,

    /// <summary>Requests refused because their view was over: the fence against pauses.</summary>
    Fence,

    /// <summary>Requests answered from the record, because they had been applied before.</summary>
    Deduplicated,

    /// <summary>Frames passed on by the bank.</summary>
    Relay,

    /// <summary>Catch-ups that brought blocks.</summary>
    CatchUp,

    /// <summary>Crashes of clients.</summary>
    ClientCrash,

    /// <summary>Crashes of the bank.</summary>
    BankCrash,

    /// <summary>Times a bank took the ledger over from one that stood still.</summary>
    Takeover,

    /// <summary>Crashes in the middle of a step.</summary>
    MidStepCrash,

    /// <summary>Torn records cut off at a start.</summary>
    TornWrite,

    /// <summary>Crashes of the bank that lost blocks it had ordered and announced.</summary>
    EarlyReleaseLoss,

    /// <summary>Flushes that failed.</summary>
    FailedFlush,

    /// <summary>Flushes that failed because the disk was full.</summary>
    FullDisk,

    /// <summary>Flushes that said they were done and were not.</summary>
    LyingFlush,

    /// <summary>Times the bank lost commits that its disk had reported as flushed.</summary>
    LostCommit,

    /// <summary>Accepted transfers that a client forgot, because its disk had lied.</summary>
    ForgottenTransfer,

    /// <summary>Starts of a client whose chain is shorter than its checkpoint says, because its disk had
    /// lied.</summary>
    ShortenedChain,

    /// <summary>Starts of a client whose count of its starts was an older one, because its disk had lied.</summary>
    LostIncarnation,

    /// <summary>Pauses longer than the lease.</summary>
    Pause,

    /// <summary>Partitions.</summary>
    Partition,

    /// <summary>Messages that a partition stopped.</summary>
    BlockedMessage,

    /// <summary>Messages lost.</summary>
    LostMessage,

    /// <summary>Messages that arrived twice.</summary>
    DuplicatedMessage,

    /// <summary>Messages that were overtaken.</summary>
    ReorderedMessage,

    /// <summary>Messages that took seconds.</summary>
    SlowMessage,

    /// <summary>Clocks that ran wrong.</summary>
    SkewedClock,

    /// <summary>Clients that came while the others worked.</summary>
    LateJoin,

    /// <summary>Payments asked for again under their key, and not made again.</summary>
    RepeatedPayment,

    /// <summary>Clients that left.</summary>
    Departure,

    /// <summary>Times the bank came back from an old backup.</summary>
    Rollback,

    /// <summary>Those of them that ended in a view without members.</summary>
    LonelyRollback,

    /// <summary>Times the bank took blocks back from clients.</summary>
    RollbackRepaired,

    /// <summary>Lies told.</summary>
    Lie,

    /// <summary>Messages of a liar that could not be read.</summary>
    UnreadableMessage,

    /// <summary>Restores after which the bank waited for every account.</summary>
    Restore,

    /// <summary>Pages of blocks fetched from a client that the bank cannot dial.</summary>
    RecoveryOverLink,

    /// <summary>Keys rotated.</summary>
    KeyRotation,

    /// <summary>Deposits by the operator.</summary>
    Deposit,

    /// <summary>Successful withdrawals.</summary>
    Withdrawal,

    /// <summary>Credit limits set.</summary>
    CreditLimit,

    /// <summary>Transfers paid in an atomic batch.</summary>
    AtomicSuccess,

    /// <summary>Transfers aborted because another row of their batch failed.</summary>
    AtomicAbort,

    /// <summary>Successful refunds.</summary>
    Refund,

    /// <summary>Refunds aborted because they exceeded the original.</summary>
    ExcessRefund,

    /// <summary>Accounts closed.</summary>
    ClosedAccount,

    /// <summary>Withdrawals, refunds and batch rows that were retried under their key and not paid again.</summary>
    RepeatedOperation,

    /// <summary>Forks after a loss that could not be recovered, which ended in an alarm.</summary>
    DetectedFork,

    /// <summary>Times a follower left the lock group after paying.</summary>
    Retirement,

    /// <summary>Times the bank recovered blocks from an idle follower.</summary>
    RestoreFromFollower,

    /// <summary>Forks that the bank showed only to a follower, which ended in an alarm.</summary>
    FollowerFork,

    /// <summary>Successful allowances.</summary>
    Allowance,

    /// <summary>Aborted allowances.</summary>
    RefusedAllowance,

    /// <summary>Successful changes of guardians.</summary>
    Guardians,

    /// <summary>Aborted changes of guardians.</summary>
    RefusedGuardians,

    /// <summary>Successful display names.</summary>
    DisplayName,

    /// <summary>Aborted display names.</summary>
    RefusedDisplayName,

    /// <summary>Successful approvals of a key.</summary>
    KeyApproval,

    /// <summary>Aborted approvals of a key.</summary>
    RefusedKeyApproval,

    /// <summary>Successful approvals of a correction.</summary>
    DebitApproval,

    /// <summary>Aborted approvals of a correction.</summary>
    RefusedDebitApproval,

    /// <summary>Successful collections.</summary>
    Collection,

    /// <summary>Aborted collections.</summary>
    RefusedCollection,

    /// <summary>Successful refunds of a collection.</summary>
    DuesRefund,

    /// <summary>Aborted refunds of a collection.</summary>
    RefusedDuesRefund,

    /// <summary>Claims that their payers have paid.</summary>
    ClaimPayment,

    /// <summary>Claims that were forgiven or marked as paid.</summary>
    EndedClaim,

    /// <summary>Attempts to collect, pay or end a claim that is not open.</summary>
    NotOwed,

    /// <summary>Successful corrections by the owner.</summary>
    OwnCorrection,

    /// <summary>Aborted corrections by the owner.</summary>
    RefusedOwnCorrection,

    /// <summary>Successful corrections by a guardian.</summary>
    WardCorrection,

    /// <summary>Aborted corrections by a guardian.</summary>
    RefusedWardCorrection,

    /// <summary>Deposits with a value date.</summary>
    DatedDeposit,

    /// <summary>Accounts imported.</summary>
    ImportedAccount,

    /// <summary>Imports that a serving bank did not record.</summary>
    RefusedImport,

    /// <summary>Imported accounts that their owners claimed.</summary>
    ClaimedAccount,

    /// <summary>Accounts that got a key from their guardians.</summary>
    RecoveredAccount,

    /// <summary>Successful transfers that a recovered account saw settle on its new machine.</summary>
    PaymentAfterRecovery,

    /// <summary>Times the bank refused a running client because guardians had replaced its key.</summary>
    RefusedOldKey,

    /// <summary>Answers that a dishonest bank falsified.</summary>
    BankLie,

    /// <summary>Alarms that clients raised against a dishonest bank.</summary>
    ExposedBank,

    /// <summary>Times a client of a dishonest bank had its chain confirmed by another.</summary>
    Confirmation,

    /// <summary>Rollbacks to a copy of a running bank.</summary>
    SnapshotRollback,

    /// <summary>Times the operator stopped waiting for one account or for all.</summary>
    Release,

    /// <summary>Forks that the operator resolved.</summary>
    ResolvedFork,

    /// <summary>Times a client gave up its chain for the bank's.</summary>
    Rejoin,

    /// <summary>Pending transfers that were held after a fork.</summary>
    HeldTransfer,

    /// <summary>Accounts suspended.</summary>
    Suspension,

    /// <summary>Joins refused because the view was full.</summary>
    FullView,

    /// <summary>Payments completed during a list of deposits.</summary>
    PaymentUnderLoad,

    /// <summary>Fetches that a dishonest member answered with blocks that it had invented and signed.</summary>
    InventedBlocks,

    /// <summary>Checkpoints that the bank signed at an index of a dishonest member's choice.</summary>
    ChosenCheckpoint,

    /// <summary>Closed accounts whose access the operator revoked.</summary>
    Revocation,

    /// <summary>Times the operator asked for a new personal invitation.</summary>
    Reinvitation,

    /// <summary>Times the operator confirmed the date while the bank doubted its clock.</summary>
    ConfirmedDate,

    /// <summary>Rotations by a client that has made more of them than a join carries.</summary>
    LongKeyHistory,

    /// <summary>Requests that a follower sent to the bank before their predecessors were released.</summary>
    SentAhead,

    /// <summary>RELEASE messages that carried transfers which their REQUEST did not.</summary>
    ToppedUpRelease,

    /// <summary>Transfers that a follower's user canceled in time.</summary>
    Cancellation,

    /// <summary>Clients that downloaded a long ledger over a slow link while a member paid.</summary>
    LongDownload,

    /// <summary>Members that joined for one command and left again, while others waited for a turn.</summary>
    OneShotMember,

    /// <summary>Pages of a download that settled under a checkpoint of their own.</summary>
    SettledPage,

    /// <summary>Clients that crashed between two pages of a download.</summary>
    CrashBetweenPages,

    /// <summary>Transfers that were held because their owner had paid from a second device.</summary>
    PaidElsewhere,
}

/// <summary>Counts of what happened.</summary>
public sealed class Coverage
{
    private readonly long[] _counts = new long[Enum.GetValues<Happening>().Length];

    /// <summary>How often it happened.</summary>
    public long this[Happening happening] => _counts[(int)happening];

    /// <summary>It happened.</summary>
    public void Count(Happening happening, long times = 1) => _counts[(int)happening] += times;

    /// <summary>Adds the counts of another world.</summary>
    public void Add(Coverage other)
    {
        for (int i = 0; i < _counts.Length; i++)
        {
            _counts[i] += other._counts[i];
        }
    }
}
