using System.Text;
using Blockchain.Core.Bytes;
using Blockchain.Host.Files;
using Blockchain.Host.Keys;

namespace Blockchain.Bank.Store;

/// <summary>Derives an account's invitation.</summary>
/// <param name="reinvitedAfter">Null for its first one.</param>
internal delegate PersonalInvitation InvitationSource(string name, Hash? reinvitedAfter);

/// <summary>The invitations of imported accounts, and the owner-only files from which the treasurer hands them out.
/// The files can always be written again, so they are neither flushed nor backed up.</summary>
internal sealed class PersonalInvitations(LedgerFolder folder, KeyPair bank)
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
    private readonly Lock _files = new();
    private readonly TaskCompletionSource<Uri> _address = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public string Folder { get; } = Path.GetFullPath(Path.Combine(folder.Path, "invitations"));

    /// <summary>Says where members reach the bank.</summary>
    public void Publish(Uri address) => _address.TrySetResult(address);

    /// <summary>Waits until the bank listens, and returns where.</summary>
    public Task<Uri> AddressAsync(CancellationToken cancel) => _address.Task.WaitAsync(cancel);

    public string PathOf(string name) => Path.Combine(Folder, $"{name}.txt");

    /// <summary>Waits until the bank listens, and returns the invitation for each name.</summary>
    public async Task<InvitationSource> ForLedgerAsync(Hash ledger, CancellationToken cancel)
    {
        Uri address = await AddressAsync(cancel);
        return (name, reinvitedAfter) => PersonalInvitation.Derive(address, bank, ledger, name, reinvitedAfter);
    }

    /// <summary>Writes the line that a member pastes.</summary>
    /// <exception cref="StoreFaultException">The file cannot be written.</exception>
    public void Write(PersonalInvitation invitation) => Change(invitation.Name, path =>
    {
        _ = OperatingSystem.IsWindows()
            ? Directory.CreateDirectory(Folder)
            : Directory.CreateDirectory(Folder, OwnerOnly);
        using FileStream file = PrivateFile.Create(path);
        file.Write(Encoding.UTF8.GetBytes($"blockchain client --claim \"{invitation.Reveal()}\"\n"));
    });

    /// <summary>Deletes the file of an account that can no longer be claimed, if there is one.</summary>
    /// <exception cref="StoreFaultException">The file cannot be deleted.</exception>
    public void Remove(string name) => Change(name, static path =>
    {
        if (File.Exists(path))
        {
            File.Delete(path);
        }
    });

    private void Change(string name, Action<string> change)
    {
        string path = PathOf(name);
        try
        {
            lock (_files)
            {
                change(path);
            }
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw StoreFaults.From(fault, path);
        }
    }
}
