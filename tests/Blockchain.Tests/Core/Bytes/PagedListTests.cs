using Blockchain.Core.Bytes;

namespace Blockchain.Tests.Core.Bytes;

public sealed class PagedListTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(16_384)]
    [InlineData(40_000)]
    public void Items_keep_their_index_across_pages(int count)
    {
        PagedList<int> list = [.. Enumerable.Range(0, count)];

        for (int i = 0; i < count; i++)
        {
            list[i] += 7;
        }

        list.Count.Should().Be(count);
        list.Should().Equal(Enumerable.Range(7, count));
        list.Invoking(each => each[count]).Should().Throw<ArgumentOutOfRangeException>();
        list.Invoking(each => each[-1]).Should().Throw<ArgumentOutOfRangeException>();
    }
}
