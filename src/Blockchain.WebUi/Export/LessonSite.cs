using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Blockchain.Infrastructure.Files;
using Blockchain.Pages;
using Blockchain.Simulator.Lessons;
using Blockchain.WebUi.Worlds;

namespace Blockchain.WebUi.Export;

/// <summary>All lessons as a static site: an index and one self-contained page per lesson.</summary>
public static class LessonSite
{
    /// <summary>Writes the site, replacing an earlier export.</summary>
    /// <returns>The path of the index page.</returns>
    /// <exception cref="IOException">The folder holds another site, or cannot be written.</exception>
    public static string Write(string folder, CancellationToken cancel)
    {
        const string Title = "<title>Lessons · Blockchain</title>";
        string index = Path.Combine(folder, "index.html");
        if (File.Exists(index) && !File.ReadLines(index).Contains(Title))
        {
            throw new IOException($"{index} already exists and is not a lesson export. Choose another folder.");
        }

        FolderOwner.CreateFolder(folder, isOutput: true);
        foreach ((int position, Lesson lesson) in Lesson.All.Index())
        {
            JsonObject content = StandalonePage.Content(
                lesson.Script.Question, WorldEndpoints.Trace(lesson.Script, cancel));
            content["lesson"] = JsonSerializer.SerializeToNode(LessonDto.From(lesson), LessonJson.Default.LessonDto);
            content["script"] = lesson.Text;
            content["next"] = Lesson.All[(position + 1) % Lesson.All.Count].Name;
            FolderOwner.WriteText(Path.Combine(folder, $"{lesson.Name}.html"), StandalonePage.Render(content));
        }

        FolderOwner.WriteText(index, $"""
            <!doctype html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            {Title}
            <style>{WebFiles.Text("style.css")}</style>
            <main>
            <div class="hero"><h1>Lessons</h1><p>Logical clocks, mutual exclusion and hash chains.</p></div>
            <ol class="lessons">{string.Join('\n', Lesson.All.Select(Link))}</ol>
            </main>
            </html>

            """);
        return index;
    }

    private static string Link(Lesson lesson, int position) =>
        $"<li><a href=\"{lesson.Name}.html\"><b>{position + 1}</b><span>"
        + $"<strong>{WebUtility.HtmlEncode(lesson.Script.Title)}</strong><br>"
        + $"{WebUtility.HtmlEncode(lesson.Script.Question)}</span></a></li>";
}

/// <summary>A lesson as an exported page embeds it.</summary>
[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(LessonDto))]
internal sealed partial class LessonJson : JsonSerializerContext;
