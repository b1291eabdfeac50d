using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.FileProviders;

namespace Blockchain.Pages;

/// <summary>Serves the embedded wwwroot folder, which the web UI, the account page and the treasurer's page
/// share.</summary>
public static class WebFiles
{
    private static readonly EmbeddedFileProvider Files = new(typeof(WebFiles).Assembly, "Blockchain.Pages.wwwroot");

    public static IResult Document(string path) =>
        TypedResults.Stream(Files.GetFileInfo(path).CreateReadStream(), "text/html; charset=utf-8");

    public static string Text(string path)
    {
        using StreamReader reader = new(Files.GetFileInfo(path).CreateReadStream());
        return reader.ReadToEnd();
    }

    public static void Use(IApplicationBuilder app)
    {
        // Browsers would keep the files of one version and mix them with those of the next.
        app.UseStaticFiles(new StaticFileOptions
        {
            FileProvider = Files,
            OnPrepareResponse = static served => served.Context.Response.Headers.CacheControl = "no-cache",
        });
    }
}
