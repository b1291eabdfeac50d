namespace Blockchain.Core.Ledger;

/// <summary>A successful transfer, and how much of it has not been refunded.</summary>
public readonly record struct Refundable(int Payer, int Payee, Money Remaining);

/// <summary>A <see cref="Refundable"/> for every block index; the default for other blocks. It grows in pages, because
/// a list would copy itself and leave up to half of its memory unused.</summary>
internal sealed class RefundIndex
{
    private const int PageBlocks = 256;
    private readonly List<Refundable[]> _pages = [];

    public Refundable this[int index]
    {
        get => index / PageBlocks < _pages.Count ? _pages[index / PageBlocks][index % PageBlocks] : default;
        set
        {
            while (index / PageBlocks >= _pages.Count)
            {
                _pages.Add(new Refundable[PageBlocks]);
            }

            _pages[index / PageBlocks][index % PageBlocks] = value;
        }
    }
}
