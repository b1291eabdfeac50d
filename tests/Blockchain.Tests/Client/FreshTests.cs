using Blockchain.Cli.Verbs;
using Blockchain.Client.Files;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Tests.Client;

public sealed class FreshTests : IDisposable
{
    private readonly TemporaryFolder _data = new();

    public void Dispose() => _data.Dispose();

    [Fact]
    public void Everything_is_put_aside_whole_and_nothing_while_a_client_is_open()
    {
        DataFolders folders = new(_data.Path);
        FreshVerb.PutAside(folders, TimeProvider.System).Should().BeNull("there is nothing");
        Directory.CreateDirectory(folders.Bank);
        Directory.CreateDirectory(folders.Wallets);
        Directory.CreateDirectory(folders.Picture);
        using (ClientFolder.Open(_data.Path, "anna", "http://127.0.0.1:8000/"))
        {
            FluentActions.Invoking(() => FreshVerb.PutAside(folders, TimeProvider.System))
                .Should().Throw<StoreFaultException>().WithMessage("anna is still running*");
            Directory.Exists(folders.Bank).Should().BeTrue("it is all or nothing");
        }

        DataFolders aside = new(FreshVerb.PutAside(folders, TimeProvider.System)!);

        File.Exists(Path.Combine(aside.Clients, "anna", "key.pem")).Should().BeTrue();
        Directory.Exists(aside.Bank).Should().BeTrue();
        Directory.GetDirectories(_data.Path).Select(Path.GetFileName).Should().BeEquivalentTo("before", "wallets");
    }
}
