using System.Text;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Bank.Store;

/// <summary>Derives an account's invitation.</summary>
/// <param name="reinvitedAfter">Null for its first one.</param>
public delegate PersonalInvitation InvitationSource(string name, Hash? reinvitedAfter);

/// <summary>The invitations of imported accounts, and the owner-only files from which the treasurer hands them out.
/// The files can always be written again, so they are neither flushed nor backed up.</summary>
public sealed class PersonalInvitations(LedgerFolder folder, KeyPair bank)
{
    private readonly Lock _files = new();
    private readonly TaskCompletionSource<Uri> _address = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Uri? _site;

    public string Folder { get; } = Path.GetFullPath(Path.Combine(folder.Path, "invitations"));

    /// <summary>The folder of the links for browsers; null without a web listener.</summary>
    public string? Links => _site is null ? null : LinkFolder;

    // Links have their own files, because a file with two addresses is not a valid invitation.
    private string LinkFolder => Path.Combine(Folder, "browser");

    /// <summary>Says where members reach the bank.</summary>
    /// <param name="site">Where links for browsers lead; null for none.</param>
    public void Publish(Uri address, Uri? site)
    {
        // The treasurer's service can hide only a folder that exists when it starts.
        FolderOwner.CreateFolder(Folder);
        _site = site;
        _address.TrySetResult(address);
    }

    /// <summary>Waits until the bank listens, and returns where.</summary>
    public Task<Uri> AddressAsync(CancellationToken cancel) => _address.Task.WaitAsync(cancel);

    public string PathOf(string name) => PathIn(Folder, name);

    public string? LinkPathOf(string name) => Links is { } links ? PathIn(links, name) : null;

    /// <summary>Waits until the bank listens, and returns the invitation for each name.</summary>
    public async Task<InvitationSource> ForLedgerAsync(Hash ledger, CancellationToken cancel)
    {
        Uri address = await AddressAsync(cancel);
        return (name, reinvitedAfter) => PersonalInvitation.Derive(address, bank, ledger, name, reinvitedAfter);
    }

    /// <summary>Writes the line that a member pastes, and the link for a browser.</summary>
    /// <exception cref="StoreFaultException">The file cannot be written.</exception>
    public void Write(PersonalInvitation invitation)
    {
        Store(Folder, invitation.Name, $"blockchain client --claim \"{invitation.Reveal()}\" --follow");
        Store(LinkFolder, invitation.Name, LinkOf(invitation));
    }

    /// <summary>The link for a browser; null without a web listener.</summary>
    public string? LinkOf(PersonalInvitation invitation) =>
        _site is null ? null : $"{_site}#{invitation.Reveal().Split('#')[1]}";

    /// <summary>Deletes the files of an account that can no longer be claimed.</summary>
    /// <exception cref="StoreFaultException">The file cannot be deleted.</exception>
    public void Remove(string name)
    {
        Store(Folder, name, line: null);
        Store(LinkFolder, name, line: null);
    }

    private static string PathIn(string directory, string name) => Path.Combine(directory, $"{name}.txt");

    /// <param name="line">Null deletes the file.</param>
    private void Store(string directory, string name, string? line)
    {
        string path = PathIn(directory, name);
        try
        {
            lock (_files)
            {
                if (line is not null)
                {
                    FolderOwner.CreateFolder(directory);
                    using FileStream file = PrivateFile.Create(path);
                    file.Write(Encoding.UTF8.GetBytes($"{line}\n"));
                }
                else if (File.Exists(path))
                {
                    FolderOwner.Delete(path);
                }
            }
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw StoreFaults.From(fault, path);
        }
    }
}
