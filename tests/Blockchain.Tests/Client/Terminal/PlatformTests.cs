using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Blockchain.Core.Bytes;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Hosting.Sqlite;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Tests.Client.Terminal;

/// <summary>Behaviour that differs between operating systems, checked on any of them.</summary>
public sealed class PlatformTests
{
    [Theory]
    [InlineData(@"\\server\share\ledger.db", '\\', "file:////server/share/ledger.db")]
    [InlineData(@"C:\my books\ledger.db", '\\', "file:///C:/my books/ledger.db")]
    [InlineData(@"/a\b/%41#?/ledger.db", '/', @"file:///a\b/%2541%23%3F/ledger.db")]
    public void A_SQLite_URI_has_no_authority(string path, char separator, string expected) =>
        SqliteUri.Immutable(path, separator).Should().Be($"{expected}?immutable=1");

    [Fact]
    public void A_failure_of_the_platforms_cryptography_is_not_reported_as_forgery()
    {
        using KeyPair key = KeyPair.Create();
        EcdsaP256 broken = new() { Import = _ => throw new CryptographicException("no provider") };

        Exception fault = Record.Exception(() => broken.Verify(key.PublicKey, Hash.Empty, key.Sign(Hash.Empty)))!;

        Failures.Explain(fault).Should().Be(
            (ExitCode.Failed, "cannot check signatures: this system failed to load a valid P-256 key (no provider)"));
        broken.IsValid(default).Should().BeFalse();
    }

    [Fact]
    public void The_Windows_close_handler_returns_only_after_shutdown()
    {
        TimeSpan timeout = TimeSpan.FromSeconds(20);
        Interruption interruption = new();
        Thread handler = new(() => interruption.OnWindowsSignal(new PosixSignalContext(PosixSignal.SIGHUP)));

        handler.Start();

        interruption.Token.WaitHandle.WaitOne(timeout).Should().BeTrue();
        handler.Join(TimeSpan.FromMilliseconds(50)).Should().BeFalse();
        interruption.Dispose();
        handler.Join(timeout).Should().BeTrue();
    }
}
