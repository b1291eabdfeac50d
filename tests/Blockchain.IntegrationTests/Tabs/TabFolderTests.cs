using Blockchain.WebTests.Support;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary><c>tab/folder.js</c>, on the file system of the real runtime.</summary>
[Collection(LightTabCollection.Name)]
public sealed class TabFolderTests(Chromium browser)
{
    // The steps run without a pause, so many share a millisecond, and the tab's own commits do not see them.
    private const string Setup = """
        const { Folder } = await import("/tab/folder.js");
        const fs = getDotnetRuntime(0).Module.FS, folder = new Folder(fs, new Map()), CHUNK = 32768;
        const open = (path, use) => {
            const stream = fs.open(path, fs.analyzePath(path).exists ? "r+" : "w+");
            use(stream);
            fs.close(stream);
        };
        """;

    [TabFact]
    public async Task Random_changes_are_all_stored() => (await RunAsync("""
        let seed = 1, directory = "/data/a";
        const below = limit => (seed = seed * 48271 % 2147483647) % limit;
        const offset = () => below(4) * CHUNK + [0, 0, 1, CHUNK - 1, below(CHUNK)][below(5)];
        const bytes = () => new Uint8Array([1, 100, CHUNK][below(3)]).fill(1 + below(255));
        const file = () => `${directory}/${below(3)}`;
        const existing = () => [file()].find(path => !open(path, () => {}));
        const steps = [
            (b = bytes()) => open(file(), stream => fs.write(stream, b, 0, b.length, offset())),
            (b = bytes()) => open(file(), stream => fs.write(stream, b, 0, b.length, stream.node.usedBytes)),
            (b = bytes()) => open(file(), stream => fs.msync(stream, b, offset(), b.length, 0)),
            () => fs.truncate(existing(), offset()),
            (path = existing(), { size } = fs.stat(path)) => [offset(), size].forEach(to => fs.truncate(path, to)),
            (path = existing()) => fs.writeFile(path, new Uint8Array(fs.stat(path).size).fill(below(256))),
            () => fs.rename(existing(), file()),
            () => fs.unlink(existing()),
            () => fs.rename(directory, directory = directory === "/data/a" ? "/data/b" : "/data/a"),
        ];
        const stored = new Map();
        fs.mkdir(directory);
        for (let round = 0; round < 1000; round++) {
            for (let count = below(4); count > 0; count--) {
                steps[below(steps.length)]();
            }
            folder.takeChanges().forEach((chunk, key) => chunk ? stored.set(key, chunk) : stored.delete(key));
            let chunks = 0;
            for (const name of fs.readdir(directory).filter(each => each[0] !== ".")) {
                const all = fs.readFile(`${directory}/${name}`);
                for (let at = 0; at === 0 || at < all.length; at += CHUNK, chunks++) {
                    const chunk = stored.get(`${at}:${directory}/${name}`);
                    if (!chunk || indexedDB.cmp(chunk, all.slice(at, at + CHUNK)) !== 0) {
                        return `round ${round}: chunk ${at} of file ${name} differs`;
                    }
                }
            }
            if (stored.size !== chunks) {
                return `round ${round}: ${stored.size} chunks are stored instead of ${chunks}`;
            }
        }
        return "equal";
        """)).Should().Be("equal");

    [TabFact]
    public async Task Only_the_changed_end_of_a_file_is_read() => (await RunAsync("""
        fs.writeFile("/data/chain", new Uint8Array(100 * CHUNK + 10));
        folder.takeChanges();
        const read = fs.read;
        let bytes = 0;
        fs.read = (...parameters) => (bytes += parameters[3], read(...parameters));
        const idle = [folder.takeChanges().size, bytes];
        open("/data/chain", stream => fs.write(stream, new Uint8Array(5), 0, 5, 100 * CHUNK + 10));
        return `idle ${idle}; appended ${[folder.takeChanges().size, bytes]}`;
        """)).Should().Be("idle 0,0; appended 1,15");

    [TabFact]
    public async Task A_snapshot_that_changes_while_it_is_saved_is_replaced_by_the_newer_one() => (await RunAsync("""
        const { loadSnapshot, saveSnapshot } = await import("/tab/snapshots.js");
        const write = (megabytes, value) => {
            const bytes = new Uint8Array(megabytes << 20).fill(value);
            open("/data/snapshot", stream => fs.write(stream, bytes, 0, bytes.length, 0));
            saveSnapshot("test", folder.takeChanges().get("0:/data/snapshot"));
        };

        // After the first megabyte, the file outgrows the buffer that is being saved.
        const slice = Blob.prototype.slice;
        Blob.prototype.slice = function (...range) {
            Blob.prototype.slice = slice;
            write(7, 2);
            saveSnapshot("last", new Uint8Array(1));
            return this.slice(...range);
        };
        write(3, 1);
        for (let tries = 0; tries < 600 && !await loadSnapshot("last"); tries++) {
            await new Promise(done => setTimeout(done, 100));
        }
        const saved = await loadSnapshot("test");
        return `${saved.length / (1 << 20)} MB of ${[...new Set(saved)]}`;
        """)).Should().Be("7 MB of 2");

    private async Task<string> RunAsync(string script)
    {
        await using WebBank bank = await WebBank.CreateAsync();
        await using Phone phone = new(browser);
        await phone.OpenAsync(bank.Link);
        await phone.SeeAsync("Choose an account name");
        return await phone.Page.Workers.Single().EvaluateAsync<string>($"async () => {{ {Setup} {script} }}");
    }
}
