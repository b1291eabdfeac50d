using System.Text;
using System.Text.Json;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Client.Service;

/// <summary>
/// Appends one line of JSON per operation for outside checkers (`--history`). A transfer gets a line when it is asked
/// for, with the result unknown, and another when it is settled: who reads the file takes the last line of each txid.
/// So the outcome of an operation is unknown when its process died first, and known again after a restart: a life reads
/// what the earlier ones left open, and resolves it by txid as soon as the block is in the settled chain. What stays
/// unknown was never accepted. One file belongs to one client.
/// </summary>
public sealed class HistoryWriter : IDisposable
{
    private readonly Lock _gate = new();
    private readonly FileStream _file;
    private readonly string _path;
    private readonly string _process;
    private readonly TimeProvider _time;
    private readonly long _startedNs;
    private readonly long _startedAt;
    private readonly Dictionary<TransferId, HistoryLine> _open = [];

    /// <summary>Opens the file and reads what earlier lives left open.</summary>
    /// <exception cref="StoreFaultException">It cannot be read or written, or is the history of another client, or
    /// none.</exception>
    public HistoryWriter(string path, string process, TimeProvider time)
    {
        _path = path;
        _process = process;
        _time = time;
        _startedNs = (time.GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks * 100;
        _startedAt = time.GetTimestamp();
        try
        {
            _file = FolderOwner.Open(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.Read);
            ReadOpen();
        }
        catch (StoreFaultException)
        {
            _file!.Dispose();
            throw;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            _file?.Dispose();
            throw StoreFaults.From(fault, path);
        }
    }

    /// <summary>Nanoseconds since 1970, to be compared across processes: the wall clock of the start and what has
    /// passed since, so that it never goes back within a life.</summary>
    public long NowNs() => _startedNs + (_time.GetElapsedTime(_startedAt).Ticks * 100);

    /// <summary>A transfer is asked for.</summary>
    /// <param name="from">The client's number; 0 before its first join.</param>
    public void Invoked(ClientInput.Submit submit, int from)
    {
        lock (_gate)
        {
            Write(Open(submit.Id, from, submit.To, submit.Amount, NowNs()));
        }
    }

    /// <summary>Resolves what an earlier life left open and the stored chain answers.</summary>
    public void Resolve(LedgerState ledger, Func<long, Block> read, int account)
    {
        foreach (TransferId id in _open.Keys.ToArray())
        {
            if (ledger.TryFind(id, out long index, out _) && read(index) is Block.Payment payment)
            {
                Settled([payment], index, account);
            }
        }
    }

    /// <summary>Blocks have settled: among them may be what an earlier life had asked for and can no longer
    /// tell.</summary>
    /// <param name="account">The own account, if known. Another may have copied an id.</param>
    public void Settled(IReadOnlyList<Block> blocks, long from, int? account = null)
    {
        for (int i = 0; i < blocks.Count; i++)
        {
            if (blocks[i] is Block.Payment { Transfer: var transfer } payment
                && (account is null || transfer.Signer == account))
            {
                Answer(transfer.Id, payment.Outcome.Status(), from + i, transfer.From);
            }
        }
    }

    /// <summary>The user is told something.</summary>
    public void Happened(ClientEvent happened)
    {
        if (happened is ClientEvent.Rejected rejected)
        {
            Answer(rejected.Id, "REFUSED", null, null);
        }
        else if (happened is ClientEvent.Settled { Block.Transfer: var transfer } settled)
        {
            lock (_gate)
            {
                if (!_open.ContainsKey(transfer.Id))
                {
                    // Asked for in an earlier life that wrote no history: the block has the time.
                    Open(transfer.Id, transfer.From, transfer.To, transfer.Amount, transfer.UnixMs * 1_000_000);
                }
            }

            Settled([settled.Block], settled.Index, transfer.Signer);
        }
    }

    /// <summary>A balance was asked for and answered.</summary>
    public void Queried(int account, string balance, long invokedNs)
    {
        lock (_gate)
        {
            Write(new HistoryLine(
                _process, "balance", new HistoryArguments(Account: account), balance, invokedNs, NowNs(), null));
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _file.Dispose();

    private HistoryLine Open(TransferId id, int from, int to, Money amount, long invokedNs) => _open[id] = new(
        _process, "transfer", new HistoryArguments(id.ToString(), from, to, amount.ToString()), HistoryLine.Unknown,
        invokedNs, null, null);

    private void Answer(TransferId id, string result, long? index, int? from)
    {
        lock (_gate)
        {
            if (_open.Remove(id, out HistoryLine? line))
            {
                HistoryArguments args = line.Args with { From = from ?? line.Args.From };
                Write(line with { Args = args, Result = result, ReturnNs = NowNs(), Index = index });
            }
        }
    }

    private void Write(HistoryLine line)
    {
        try
        {
            _file.Write([.. line.ToBytes(), (byte)'\n']);
            _file.Flush();
        }
        catch (IOException fault)
        {
            throw StoreFaults.From(fault, _path);
        }
    }

    /// <summary>Takes the transfers whose outcome is unknown. Cuts a last line that breaks off, and leaves the file at
    /// its end.</summary>
    private void ReadOpen()
    {
        bool endsWhole = EndsWhole();
        using StreamReader reader = new(_file, leaveOpen: true);
        string rest = string.Empty;
        for (int number = 1; reader.ReadLine() is { } line; number++)
        {
            bool isWhole = endsWhole || !reader.EndOfStream;
            rest = isWhole ? string.Empty : line;
            if (!(isWhole ? TryTake(line) : IsBeginning(line)))
            {
                throw new StoreFaultException(
                    $"line {number} of {_path} is not an operation of client {_process}. Specify another file for "
                        + "--history.");
            }
        }

        _file.SetLength(_file.Length - Encoding.UTF8.GetByteCount(rest));
        _file.Position = _file.Length;
    }

    /// <summary>Whether a last line without an end is one that this client began to write.</summary>
    private bool IsBeginning(string line)
    {
        // What is not ASCII is escaped, so such bytes are somebody else's.
        string beginning = $"{{\"process\":\"{JsonEncodedText.Encode(_process)}\",";
        return Ascii.IsValid(line)
            && (line.StartsWith(beginning, StringComparison.Ordinal)
                || beginning.StartsWith(line, StringComparison.Ordinal));
    }

    private bool EndsWhole()
    {
        _file.Position = Math.Max(0, _file.Length - 1);
        bool endsWhole = _file.ReadByte() is -1 or '\n';
        _file.Position = 0;
        return endsWhole;
    }

    private bool TryTake(string text)
    {
        if (HistoryLine.Parse(text) is not { } line || line.Process != _process)
        {
            return false;
        }

        if (TransferId.TryParse(line.Args.Txid, out TransferId id))
        {
            _open.Remove(id);
            if (line.Result == HistoryLine.Unknown)
            {
                _open[id] = line;
            }
        }

        return true;
    }
}
