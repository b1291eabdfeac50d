using System.IO.Compression;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Http;
using Microsoft.Net.Http.Headers;

namespace Blockchain.Bank.Web;

/// <summary>Answers with blocks as canonical bytes, compressed if the caller accepts that.</summary>
internal sealed class BinaryPage(IReadOnlyList<Block> blocks) : IResult
{
    // Anything shorter fits into a few packets.
    private const int MinCompressedBytes = 4 << 10;

    public Task ExecuteAsync(HttpContext httpContext)
    {
        byte[] body = BlockStream.Write(blocks);
        IHeaderDictionary headers = httpContext.Response.Headers;
        headers.Append(HeaderNames.Vary, HeaderNames.AcceptEncoding);
        if (body.Length >= MinCompressedBytes && httpContext.Request.GetTypedHeaders().AcceptEncoding.Any(IsOurs))
        {
            headers.ContentEncoding = BlockStream.Encoding;
            body = Compress(body);
        }

        // With a content length, a truncated body cannot pass for a short page.
        return TypedResults.Bytes(body, BlockStream.ContentType).ExecuteAsync(httpContext);
    }

    private static bool IsOurs(StringWithQualityHeaderValue accepted) =>
        accepted.Quality != 0 && accepted.Value.Equals(BlockStream.Encoding, StringComparison.OrdinalIgnoreCase);

    private static byte[] Compress(byte[] body)
    {
        using MemoryStream compressed = new(body.Length);
        using (GZipStream gzip = new(compressed, CompressionLevel.Fastest))
        {
            gzip.Write(body);
        }

        return compressed.ToArray();
    }
}
