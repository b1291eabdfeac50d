using System.Collections.Concurrent;
using Blockchain.Core.Bytes;
using Blockchain.Core.Messages;
using Blockchain.Infrastructure.Links;

namespace Blockchain.Bank.Service;

/// <summary>Asks clients questions over the links that they opened, so the bank need not be able to dial them. Queries
/// and answers bypass the bank's loop. Thread-safe.</summary>
internal sealed class ClientQueries(TimeProvider time)
{
    private readonly ConcurrentDictionary<PublicKey, Channel> _channels = new();

    /// <summary>Registers a client's link, until the result is disposed.</summary>
    public Channel Open(PublicKey key, LinkConnection connection) => _channels[key] = new(this, key, connection);

    /// <summary>Whether the holder of a key can be asked.</summary>
    public bool Reaches(PublicKey key) => _channels.ContainsKey(key);

    /// <summary>Sends a query and waits for the answer.</summary>
    /// <param name="query">Makes the query with the given id.</param>
    /// <returns>Null if there is no link, or no answer in time.</returns>
    public async Task<ToBank.Answer?> AskAsync(
        PublicKey key, Func<long, FromBank.Query> query, TimeSpan timeout, CancellationToken cancel) =>
        _channels.TryGetValue(key, out Channel? channel) ? await channel.AskAsync(query, timeout, time, cancel) : null;

    /// <summary>The outstanding queries of one link.</summary>
    internal sealed class Channel(ClientQueries owner, PublicKey key, LinkConnection connection) : IDisposable
    {
        private readonly ConcurrentDictionary<long, TaskCompletionSource<ToBank.Answer?>> _pending = new();
        private long _lastId;

        /// <summary>Completes a query. Late and unsolicited answers are ignored.</summary>
        public void Receive(ToBank.Answer answer) => _pending.GetValueOrDefault(answer.Id)?.TrySetResult(answer);

        /// <inheritdoc/>
        public void Dispose()
        {
            owner._channels.TryRemove(KeyValuePair.Create(key, this));
            foreach (TaskCompletionSource<ToBank.Answer?> waiting in _pending.Values)
            {
                waiting.TrySetResult(null);
            }
        }

        internal async Task<ToBank.Answer?> AskAsync(
            Func<long, FromBank.Query> query, TimeSpan timeout, TimeProvider time, CancellationToken cancel)
        {
            long id = Interlocked.Increment(ref _lastId);
            _pending[id] = new(TaskCreationOptions.RunContinuationsAsynchronously);
            try
            {
                connection.Send(MessageCodec.Encode(query(id)));
                return await _pending[id].Task.WaitAsync(timeout, time, cancel);
            }
            catch (TimeoutException)
            {
                return null;
            }
            finally
            {
                _pending.TryRemove(id, out _);
            }
        }
    }
}
