namespace Blockchain.IntegrationTests.Support;

internal sealed class HledgerFactAttribute : FactAttribute
{
    public HledgerFactAttribute()
    {
        string[] path = (Environment.GetEnvironmentVariable("PATH") ?? string.Empty).Split(Path.PathSeparator);
        Skip = path.Any(folder => File.Exists(Path.Combine(folder, "hledger"))) ? null : "hledger is not installed";
    }
}
