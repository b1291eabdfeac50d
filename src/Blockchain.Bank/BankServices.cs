using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Failover;
using Blockchain.Bank.Forks;
using Blockchain.Bank.Postgres;
using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Bank.Web;
using Blockchain.Core.Protocol;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Blockchain.Bank;

/// <summary>What a bank consists of, part by part.</summary>
public static class BankServices
{
    /// <summary>The options, checked before anything is opened.</summary>
    public static IServiceCollection AddBankOptions(this IServiceCollection services, BankOptions options) =>
        services.AddSingleton(OptionsValidator.Check(options));

    /// <summary>The stored ledger, its key, and what a replay of it gives.</summary>
    /// <param name="taken">A ledger that this bank has taken already; null for the one in its folder.</param>
    public static IServiceCollection AddLedger(this IServiceCollection services, TakenLedger? taken)
    {
        services.AddSingleton(static provider => new LedgerFolder(OptionsOf(provider).Folder));
        services.AddSingleton(provider => taken?.Store ?? OpenStore(provider));
        services.AddSingleton(taken?.Replay ?? new BankReplay());
        services.AddSingleton(static provider => BankKeys.LoadOrCreate(
            provider.GetRequiredService<LedgerFolder>(), provider.GetRequiredService<ILedgerStore>().Count == 0));
        services.AddSingleton(static provider => new Invitation(provider.GetRequiredService<LedgerFolder>())
        {
            OnUnreadable = new BankLog(provider.GetRequiredService<ILogger<Invitation>>()).InvitationUnreadable,
        });
        services.AddSingleton<PersonalInvitations>();
        services.AddSingleton<AdminCredential>();
        services.AddSingleton<BranchStore>();
        services.AddSingleton(Start);
        if (taken?.Store is PostgresLedgerStore store)
        {
            services.AddSingleton(store.Shared.Losses).AddSingleton(taken.Losses).AddSingleton<LossMonitor>();
            services.AddHostedService(static provider => provider.GetRequiredService<LossMonitor>());
        }

        return services;
    }

    /// <summary>The loop, the links of the clients, and what monitors ask.</summary>
    public static IServiceCollection AddBank(this IServiceCollection services)
    {
        services.AddSingleton<BankService>();
        services.AddSingleton<BankLoop>();
        services.AddHostedService(static provider => provider.GetRequiredService<BankLoop>());
        services.AddSingleton<LinkEndpoint>();
        services.AddSingleton<Importer>();
        services.AddSingleton<Revoker>();
        services.AddSingleton<InvitationLinks>();
        services.AddSingleton<ForkReceiver>();
        services.AddSingleton<ForkResolver>();
        services.AddSingleton(static provider => new BackupMonitor(
            provider.GetRequiredService<BankStart>().Ledger, OptionsOf(provider).Backup,
            provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton<BankAdmin>();
        services.AddSingleton(static provider => new AccountLimit(OptionsOf(provider).Web?.ClassSize ?? 0));
        services.AddSingleton<Classroom>();
        services.AddSingleton<UnknownKeyJoins>();
        services.AddSingleton<BankMetrics>();
        services.ConfigureHttpJsonOptions(static json =>
        {
            json.SerializerOptions.TypeInfoResolverChain.Insert(1, AdminJson.Default);
            json.SerializerOptions.TypeInfoResolverChain.Insert(2, ForkJson.Default);
            json.SerializerOptions.TypeInfoResolverChain.Insert(3, ClassJson.Default);
            json.SerializerOptions.TypeInfoResolverChain.Insert(4, WebJson.Default);
            json.SerializerOptions.TypeInfoResolverChain.Insert(5, TreasurerJson.Default);
        });

        // Hosting has made this call too, but it cannot see the XML comments of the admin contracts.
        services.AddOpenApi();
        services.Configure<OpenApiOptions>("v1", BankOpenApi.Describe);
        services.AddLazyMetrics(BankMetrics.Meter);
        services.AddHealthChecks().AddCheck<BankHealth>("bank");
        return services;
    }

    /// <summary>The listener for browsers, if the options ask for one. Add it before the loop, so that the loop never
    /// starts if the address is taken.</summary>
    internal static IServiceCollection AddWebListener(this IServiceCollection services, BankOptions options) =>
        options.Web is { } web
            ? services.AddSingleton(
                    bank => new WebListener(bank, web, [options.Advertise, .. options.AllowedHosts], options.WebTitle))
                .AddHostedService(static provider => provider.GetRequiredService<WebListener>())
            : services;

    private static BankOptions OptionsOf(IServiceProvider provider) =>
        provider.GetRequiredService<IOptions<BankOptions>>().Value;

    private static ILedgerStore OpenStore(IServiceProvider provider)
    {
        LedgerFolder folder = provider.GetRequiredService<LedgerFolder>();
        BankOptions options = OptionsOf(provider);
        folder.EnsureNoInterruptedRestore();
        return SqliteLedgerStore.Open(
            folder, options.NewLedger || !File.Exists(folder.Key), options.Restored,
            provider.GetRequiredService<BankReplay>().Ledger);
    }

    private static BankStart Start(IServiceProvider provider)
    {
        ILedgerStore store = provider.GetRequiredService<ILedgerStore>();
        KeyPair keys = provider.GetRequiredService<KeyPair>();
        BankOptions options = OptionsOf(provider);
        BankPolicy policy = StoredPolicy.Parse(store.ReadPolicy());
        BankStart start = BankStart.From(
            store, keys.PublicKey, keys.Sign, options.ChosenDeposit ?? policy.Deposit, options.Lease,
            provider.GetRequiredService<BankReplay>());
        BankKeys.EnsureFits(provider.GetRequiredService<LedgerFolder>(), keys, start.Ledger);
        provider.GetRequiredService<Invitation>().SkipRevoked(policy.RevokedInvitations, keys);
        if (start.Ledger.KeepsRealBooks && options.Web?.IsUnencrypted == true)
        {
            throw new CliException(ExitCode.Usage, $"these are real books. {OrderRunner.NeedsHttps}");
        }

        HoldIfCopy(provider, start, policy);
        if (policy.Fork is not null)
        {
            provider.GetRequiredService<BranchStore>().ShareFiles();
        }

        return start with
        {
            IsDepositChosen = options.ChosenDeposit is not null,
            IsUnencrypted = options.Web?.IsUnencrypted == true,
        };
    }

    // The mark is renewed last, so that a crash in between leaves a copy recognizable.
    private static void HoldIfCopy(IServiceProvider provider, BankStart start, BankPolicy policy)
    {
        (BankOptions options, LedgerFolder folder) = (OptionsOf(provider), provider.GetRequiredService<LedgerFolder>());
        if (policy.IsRetired && !options.Restored)
        {
            throw new StoreFaultException(
                "'blockchain copy' has moved this ledger to another store, and a bank on both would fork it. Start "
                    + "the bank on that store. Only if that is lost or was never used, start it here with --restored.");
        }

        bool isInFolder = start.Store is SqliteLedgerStore;
        if (start.Ledger.Count > 0 && (policy.Hold is null || policy.IsRetired)
            && (options.Restored || (isInFolder && OriginMark.IsCopy(folder))))
        {
            Invitation invitation = provider.GetRequiredService<Invitation>();
            if (isInFolder && invitation.Find() is { } revived)
            {
                invitation.Replace(revived);
            }

            StoredPolicy.Save(start.Store, policy.WithHold(start.Ledger.Bookings.LatestMs));
        }

        (start.Store as SqliteLedgerStore)?.MarkAsOriginal();
    }
}
