using Blockchain.Bank.Admin;
using Blockchain.Bank.Failover;
using Blockchain.Bank.Prompt;
using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Bank.Web;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Blockchain.Bank;

/// <summary>A bank that can be reached: a web application whose services are the ledger's store, the loop and the links
/// of the clients.</summary>
public sealed class BankHost : LoopHost
{
    private static readonly TimeSpan StopPatience = TimeSpan.FromSeconds(5);

    private readonly WebApplication _app;
    private readonly WebListener? _web;

    private BankHost(WebApplication app)
        : base(app, app.Services.GetRequiredService<BankLoop>())
    {
        _app = app;
        _web = app.Services.GetService<WebListener>();
        Service = app.Services.GetRequiredService<BankService>();
    }

    /// <summary>The bank.</summary>
    public BankService Service { get; }

    /// <summary>Number of durable blocks.</summary>
    public long Blocks => _app.Services.GetRequiredService<ILedgerStore>().Count;

    /// <summary>What others need to join, once the bank listens; null if only this machine reaches it.</summary>
    public Uri? Invitation { get; private set; }

    /// <summary>Read it only while the loop is not running.</summary>
    public Core.Ledger.LedgerState Ledger => _app.Services.GetRequiredService<BankStart>().Ledger;

    /// <summary>The stored ledger, which any thread may read.</summary>
    public ILedgerStore Store => _app.Services.GetRequiredService<ILedgerStore>();

    /// <summary>Where automatic backups are reported.</summary>
    public BackupMonitor Backups => _app.Services.GetRequiredService<BackupMonitor>();

    /// <summary>Whether a failover has lost entries that the operator has not cleared.</summary>
    public bool HasLosses => _app.Services.GetService<LossMonitor>() is { Count: > 0 };

    /// <summary>Where the web listener listens; null if there is none.</summary>
    public Uri? WebAddress => _web?.Address;

    /// <summary>The current invitation as a link for a browser; null without a web listener.</summary>
    public Uri? WebLink => _app.Services.GetRequiredService<Invitation>().FindWebLink();

    /// <summary>Opens and checks the ledger, and prepares everything; nothing listens yet.</summary>
    /// <param name="logging">Says where logs go; null for nowhere.</param>
    /// <param name="time">Clocks; null for the system's.</param>
    /// <param name="taken">The ledger, where the options name one that others can reach; the host closes it.</param>
    /// <exception cref="OptionsValidationException">The options are wrong.</exception>
    /// <exception cref="Infrastructure.Files.StoreFaultException">The data folder cannot be used.</exception>
    /// <exception cref="Infrastructure.Files.IntegrityException">The stored ledger contradicts itself.</exception>
    public static BankHost Build(
        BankOptions options, Action<ILoggingBuilder>? logging = null, TimeProvider? time = null,
        TakenLedger? taken = null)
    {
        WebApplicationBuilder builder = ServiceDefaults.CreateBuilder(WireJson.Default, StopPatience);
        builder.SkipKestrelQueues();
        builder.Services.AddWriteOutcomes();
        builder.Logging.ClearProviders();
        logging?.Invoke(builder.Logging);
        builder.Services.AddSingleton(time ?? TimeProvider.System);
        builder.Services.AddBankOptions(options).AddLedger(taken).AddWebListener(options).AddBank();

        WebApplication app = builder.Build();
        try
        {
            app.ListenAt(options.Listen, options.Tls);
            app.MapBank([options.Advertise, .. options.AllowedHosts], options.WebTitle);
            return new BankHost(app);
        }
        catch
        {
            ((IDisposable)app).Dispose();
            throw;
        }
    }

    /// <summary>Listens, starts the loop, and waits until the ledger has begun. Nothing is written before the address
    /// is the bank's.</summary>
    /// <exception cref="ListenFaultException">The address cannot be listened on.</exception>
    public async Task StartAsync(CancellationToken cancel)
    {
        try
        {
            Address = await WebListening.StartAsync(_app, cancel);
        }
        catch (ListenFaultException)
        {
            _app.Services.GetRequiredService<ILedgerStore>().Close();
            throw;
        }

        PublishInvitations();
        await UntilAsync(_app.Services.GetRequiredService<BankLoop>().Begun, cancel);
        _app.Services.GetRequiredService<AdminCredential>().Publish(Address, Service.BankKey);
        _web?.Open(Invitation ?? Address, Service.BankKey);
    }

    /// <summary>What an operator can ask at the bank's terminal.</summary>
    public BankPrompt CreatePrompt(TextWriter output) =>
        new(Service, _app.Services.GetRequiredService<ILedgerStore>(), output)
        {
            Admin = _app.Services.GetRequiredService<BankAdmin>(),
        };

    private void PublishInvitations()
    {
        string? host = _app.Services.GetRequiredService<IOptions<BankOptions>>().Value.Advertise;
        Invitation general = _app.Services.GetRequiredService<Invitation>();
        Uri? site = _web?.FindSite(host);
        if (Address.Scheme == Uri.UriSchemeHttps)
        {
            Invitation = general.Renew(WebListening.Advertise(Address, host), Service.BankKey);
        }
        else if (site is not null || Service.KeepsRealBooks)
        {
            general.Renew(Address, Service.BankKey);
        }
        else
        {
            // On this machine, play money needs none.
            Service.OnRealBooks = () => general.Renew(Address, Service.BankKey);
        }

        general.SetWebSite(site);
        _app.Services.GetRequiredService<PersonalInvitations>().Publish(Invitation ?? Address, site);
    }
}
