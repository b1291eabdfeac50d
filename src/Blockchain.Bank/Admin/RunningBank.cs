using Blockchain.Bank.Contracts;
using Blockchain.Bank.Store;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bank.Admin;

/// <summary>Reaches the bank that runs in a data folder, as its operator.</summary>
public static class RunningBank
{
    /// <summary>Calls the bank.</summary>
    /// <param name="call">Gets the admin API and the bank's address with the credential.</param>
    /// <param name="remedy">What to do if the bank is not running.</param>
    /// <exception cref="CliException">It is not running.</exception>
    public static async Task<T> CallAsync<T>(
        LedgerFolder folder, Func<IBankAdmin, Uri, Task<T>> call, string remedy, TimeSpan? timeout = null)
    {
        string message = $"no bank is active in {folder.Path}. {remedy}";
        Uri address = AdminCredential.Find(folder) ?? throw new CliException(ExitCode.Unreachable, message);
        using HttpClient http = Rest.Connect(address, self: null);
        http.Timeout = timeout ?? http.Timeout;
        try
        {
            return await call(Rest.Over<IBankAdmin>(http, AdminJson.Default), address);
        }
        catch (Exception fault) when (fault is WrongKeyException or ApiException { Status: 403 }
            or HttpRequestException { HttpRequestError: HttpRequestError.ConnectionError })
        {
            // The credential is left over from an earlier run; another bank may have the port now.
            throw new CliException(ExitCode.Unreachable, message, fault);
        }
    }
}
