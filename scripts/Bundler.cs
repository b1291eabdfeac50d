#:property PublishAot=false
#:property UseAppHost=false

// Publishing Blockchain.Browser runs this to replace the site's small assemblies with one bundle. Each file costs a tab
// a request on its first visit, and a cache lookup on every later one.
//
// The bundle is a WebAssembly module with a custom section for each file, so browsers can unpack it, and static hosts
// serve it like the other .wasm files. bundle.js describes it to tab/worker.js.
using System.IO.Compression;
using System.Security.Cryptography;

// An interrupted download starts over, so this keeps the bundle smaller than the runtime's largest file.
const int MaxMemberBytes = 200_000;

DirectoryInfo folder = new(Environment.GetEnvironmentVariable("FRAMEWORK_FOLDER")!);
Delete("bundle.*");
FileInfo[] members =
[
    .. folder.GetFiles("*.wasm").Where(file => file.Length <= MaxMemberBytes)
        .OrderBy(file => file.Name, StringComparer.Ordinal),
];
byte[] bundle = Pack(members);
byte[] digest = SHA256.HashData(bundle);

// Like the SDK's names, this has a fingerprint of ten characters, so the bank serves it as immutable.
string name = $"bundle.{Convert.ToHexStringLower(digest)[..10]}.wasm";
Write(name, file => file);
Write($"{name}.gz", file => new GZipStream(file, CompressionLevel.SmallestSize));
Write($"{name}.br", file => new BrotliStream(file, CompressionLevel.SmallestSize));
Array.ForEach(members, member => Delete($"{member.Name}*"));
File.WriteAllText(Path.Combine(folder.FullName, "bundle.js"), $$"""
    export const BUNDLE = { name: "{{name}}", hash: "sha256-{{Convert.ToBase64String(digest)}}" };
    export const BUNDLED = new Set([{{string.Join(", ", members.Select(member => $"\"{member.Name}\""))}}]);
    export const WASM_BYTES = {{folder.GetFiles("*.wasm").Sum(file => file.Length)}};

    """);

void Delete(string pattern) => Array.ForEach(folder.GetFiles(pattern), file => file.Delete());

void Write(string fileName, Func<Stream, Stream> encode)
{
    using Stream output = encode(File.Create(Path.Combine(folder.FullName, fileName)));
    output.Write(bundle);
}

// BinaryWriter encodes lengths and strings as WebAssembly does: LEB128, and UTF-8 after its length.
static byte[] Pack(FileInfo[] files) => Encode(module =>
{
    const int FormatVersion = 1;
    const byte CustomSection = 0;
    module.Write("\0asm"u8);
    module.Write(FormatVersion);
    foreach (FileInfo file in files)
    {
        byte[] section = [.. Encode(writer => writer.Write(file.Name)), .. File.ReadAllBytes(file.FullName)];
        module.Write(CustomSection);
        module.Write7BitEncodedInt(section.Length);
        module.Write(section);
    }
});

static byte[] Encode(Action<BinaryWriter> write)
{
    using MemoryStream bytes = new();
    using BinaryWriter writer = new(bytes);
    write(writer);
    return bytes.ToArray();
}
