using System.Text;
using Blockchain.Client.Application;

namespace Blockchain.Tests.Fuzzing;

/// <summary>The CSV lists that <c>pay</c> reads.</summary>
internal static class ListTarget
{
    public static FuzzTarget Target { get; } = new(
        "csv-list", 1_000,
        [
            "to,amount,key,memo\nbob,\"1,200.00\",k1,\"say \"\"hi\"\"\"\n3,80.50,k2,\n"u8.ToArray(),
            "sep=;\r\nMay\r\nto;amount;key;currency\r\nbob;2,50;k1;EUR\r\nal;1;k2;EUR\r\nTotal;3,50;;\r\n"u8.ToArray(),
            Encoding.Unicode.GetBytes("\ufeffkey\tto\tamount\nk1\tbob\t1 200,00 €\n"),
        ],
        Takes);

    private static bool Takes(byte[] bytes)
    {
        TransferList list;
        try
        {
            list = TransferList.Parse(bytes);
        }
        catch (InvalidDataException)
        {
            return false;
        }

        list.Rows.Where(row => row.Order is not null).Select(row => row.Line)
            .Should().OnlyHaveUniqueItems("no line is paid twice").And.BeInAscendingOrder();
        list.Rows.Should().NotContain(
            row => row.Error == null && (row.Order == null || !row.Order.Amount.IsTransferable),
            "a row is either refused or payable");
        return list.Rows.Count > 0 && list.Rows.All(row => row.Error is null);
    }
}
