using System.CommandLine;
using Blockchain.Infrastructure;

namespace Blockchain.Cli;

/// <summary>The parts of <c>--help</c> that differ from the parser's default layout.</summary>
internal static class HelpPages
{
    /// <summary>The top-level help, which fits a terminal of 80 columns and 24 lines.</summary>
    public static string Overview => Invocation.Here("""
        A tamper-evident bank ledger, ordered by Lamport's mutual exclusion.
        Usage: blockchain subcommand [options]
        Run a ledger:
          bank                        Run the bank, which holds the balances
          client                      Make transfers from a prompt, script or HTTP API
        Learn and test:
          demo, ui                    Watch the protocol in a terminal or a browser
          lab, soak                   Check your own node; simulate faults
        Audit:
          verify, diff, reconcile     Verify or compare ledgers; check the total
          statement, report, receipt  Show one account, all accounts or one transfer
        Operate:
          admin, treasurer, invite    Control a bank; its web page; its invitation
          backup, restore, copy       Back up, restore or migrate a ledger
          export, closing-list        Export a ledger, or its accounts for a successor
          fresh, token, completion    Start over; HTTP bearer token; shell completion
        Open network (proof of work):
          open-demo, node, tracker    Run a demo, a full node or peer discovery
          wallet, vote, record        Send coins, cast ballots, store records
          message, watch, oracle      Send a message; follow blocks; generate load
        Options:
          -?, -h, --help              Show help, also for any subcommand
          --version                   Show the version
        """);

    /// <summary>Removes the examples of a command's subcommands, which belong on their own help pages.</summary>
    public static void ShortenSubcommands(Command command)
    {
        foreach (Command child in command.Subcommands)
        {
            child.Description = child.Description?.Split(Environment.NewLine)[0];
        }
    }
}
