using System.Text.Json;
using Blockchain.Client.Links;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Tests.Releases;

public sealed class ReleasedFirstBlockTests
{
    [Theory]
    [MemberData(nameof(Release.Versions), MemberType = typeof(Release))]
    public void A_new_client_takes_a_first_block_for_damaged_only_if_it_was_changed(string version)
    {
        string line = File.ReadLines(new Release(version).PathOf("export.jsonl"))
            .First(text => text.StartsWith("{\"index\":0,", StringComparison.Ordinal));
        BlockDto first = JsonSerializer.Deserialize<BlockDto>(line, JsonSerializerOptions.Web)!;
        first = version == Release.First.Version ? first with { Format = 1 } : first;
        Hash.TryParse(first.Hash, out Hash ledger).Should().BeTrue();

        BankCalls.Contradicts(first, ledger).Should().BeFalse();
        BankCalls.Contradicts(first with { Clock = first.Clock + 1 }, ledger).Should().BeTrue();
    }
}
