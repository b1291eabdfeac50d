using System.Text.Json;
using Blockchain.Benchmarks.Classes;
using Blockchain.Host.Terminal;

namespace Blockchain.Benchmarks.Callers;

/// <summary>The report for one number of callers. "There" is the program that <c>--against</c> names.</summary>
internal sealed record CallerResult(
    int Callers, CallerFigures Here, CallerFigures Postgres, CallerFigures OverPostgres, CallerFigures? There,
    CallerFigures? OverThere)
{
    public string ToJson() => JsonSerializer.Serialize(this, JsonSerializerOptions.Web);

    public string ToTable()
    {
        TextTable table = new(
            $"callers: {Callers}", ">payments/s", ">p50 ms", ">p99 ms", ">CPU ms", ">switches", ">generator CPU ms");
        Add("here", Here);
        Add("PostgreSQL", Postgres);
        Add("there", There);
        Add("here/PostgreSQL", OverPostgres);
        Add("here/there", OverThere);
        return string.Join(Environment.NewLine, table.Lines());

        void Add(string title, CallerFigures? row)
        {
            if (row is not null)
            {
                double[] values = [row.Tps, row.P50Ms, row.P99Ms, row.CpuMs, row.Switches, row.GeneratorCpuMs];
                table.Add([title, .. values.Select(ClassCommand.Format)]);
            }
        }
    }
}
