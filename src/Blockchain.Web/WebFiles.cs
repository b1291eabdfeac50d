using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.FileProviders;

namespace Blockchain.Web;

/// <summary>Serves the embedded wwwroot folder, which the web UI, the account page and the treasurer's page
/// share.</summary>
internal static class WebFiles
{
    private static readonly EmbeddedFileProvider Files = new(typeof(WebFiles).Assembly, "Blockchain.Web.wwwroot");

    // Releases up to 0.7.0 served them at these URLs.
    private static readonly string[] MovedToLecture = ["/class.css", "/class.js", "/join.js", "/lobby.js", "/race.js"];

    public static IResult Document(string path) =>
        TypedResults.Stream(Files.GetFileInfo(path).CreateReadStream(), "text/html; charset=utf-8");

    public static void Use(IApplicationBuilder app)
    {
        app.Use(static (http, next) => MovedToLecture.Contains(http.Request.Path.Value)
            ? TypedResults.Redirect($"lecture{http.Request.Path}").ExecuteAsync(http)
            : next(http));

        // Browsers would keep the files of one version and mix them with those of the next.
        app.UseStaticFiles(new StaticFileOptions
        {
            FileProvider = Files,
            OnPrepareResponse = static served => served.Context.Response.Headers.CacheControl = "no-cache",
        });
    }
}
