using System.Net.Sockets;
using System.Runtime.InteropServices;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Links;
using Microsoft.Extensions.Options;

namespace Blockchain.Infrastructure.Errors;

/// <summary>Says in one line what ended the process, and with which code it ends.</summary>
public static class Failures
{
    /// <summary>Explains an exception that nobody below could deal with.</summary>
    public static (int ExitCode, string Line) Explain(Exception fault) => fault switch
    {
        CliException known => (known.ExitCode, known.Message),
        OptionsValidationException options => (
            ExitCode.Usage, string.Join(Environment.NewLine + CliException.Prefix, options.Failures)),
        IntegrityException { Index: >= 0 } broken => (
            ExitCode.Integrity, Named($"block {broken.Index}", fault.Message)),
        IntegrityException => (ExitCode.Integrity, fault.Message),
        StoreFaultException or NewerFormatException or ListenFaultException => (ExitCode.Failed, fault.Message),
        InvariantException => (
            ExitCode.Integrity, $"{fault.Message}. This is a bug.{Environment.NewLine}{fault}"),
        _ when fault.GetBaseException() is DllNotFoundException missing => (
            ExitCode.Failed,
            ExplainLibrary(HostPlatform.Current, AppContext.BaseDirectory) + Environment.NewLine
                + missing.Message.TrimEnd()),
        ApiException or FormatFaultException or PlatformNotSupportedException => (ExitCode.Failed, fault.Message),
        WrongKeyException => (ExitCode.Unreachable, fault.Message),
        HttpRequestException or SocketException => (
            ExitCode.Unreachable,
            $"{fault.Message.TrimEnd('.')}. Check that the server is running, or use another address."),
        LinkFaultException or TimeoutException => (ExitCode.Unreachable, fault.Message),
        UnauthorizedAccessException { Message: var message } when message.Contains(Path.DirectorySeparatorChar) =>
            (ExitCode.Failed, $"{message} Fix the permissions, or choose another folder with --data."),
        UnauthorizedAccessException => (
            ExitCode.Failed,
            $"{fault.Message} Is standard input or output closed? Redirect it, for example to /dev/null."),
        DirectoryNotFoundException => (
            ExitCode.Failed, $"{fault.Message} Create its folder, or specify another file."),
        FileNotFoundException => (ExitCode.Failed, $"{fault.Message} Specify an existing file."),
        IOException => (ExitCode.Failed, fault.Message),
        _ => (ExitCode.Failed, $"unexpected: {fault.Message}{Environment.NewLine}{fault}"),
    };

    /// <summary>What to do about a native library that did not load.</summary>
    /// <param name="folder">The program's folder.</param>
    internal static string ExplainLibrary(OSPlatform platform, string folder)
    {
        const string Missing = "a library that belongs beside the program is missing or cannot be loaded. Keep the "
            + "unpacked folder together, and link to the program instead of copying it.";
        if (platform == OSPlatform.OSX)
        {
            return $"{Missing} If macOS has blocked it, run: xattr -dr com.apple.quarantine "
                + ShellText.Quote(folder, isWindows: false);
        }

        return platform == OSPlatform.Windows
            ? $"{Missing} Smart App Control or a virus scanner may also have blocked it."
            : Missing;
    }

    // Most messages name the block themselves.
    private static string Named(string block, string message) =>
        message.StartsWith($"{block} ", StringComparison.Ordinal) ? message : $"{block}: {message}";
}
