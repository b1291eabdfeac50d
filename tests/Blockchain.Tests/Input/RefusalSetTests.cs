using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Blockchain.Tests.Input;

/// <summary>The checks that refuse input, or stop or hold it under <c>--strict</c>, are a closed set, listed in
/// refusals.txt. A new check needs a new message, or a wider pattern, word list or window, so those are what this test
/// looks for.</summary>
public sealed partial class RefusalSetTests
{
    private const int NamingWords = 9;

    private static readonly string[] Folders =
    [
        "src/Blockchain.Shared/Lists", "src/Blockchain.Shared/Host/Terminal", "src/Blockchain.Portable/Client/Api",
        "src/Blockchain.Portable/Client/Application", "src/Blockchain.Portable/Client/Csv",
        "src/Blockchain.Portable/Client/Prompt", "src/Blockchain.Bank/Admin",
    ];

    private static readonly string[] OtherFiles =
        ["src/Blockchain.Portable/Client/AccountPage/ListEndpoint.cs", "src/Blockchain.Shared/Host/Secrets.cs"];

    // Every constant of these is a word list, a part of a pattern or a number of days.
    private static readonly string[] WordLists =
        ["ColumnWords", "Currencies", "DepositOverlap", "ReturnedRows", "ScaleWords", "Secrets"];

    [Fact]
    public void No_check_joins_or_leaves_the_list_unnoticed()
    {
        string[] found =
        [
            .. Folders.SelectMany(folder => Repository.Files(folder, "*.cs")).Concat(OtherFiles).SelectMany(path =>
                EntriesOf(Path.GetFileNameWithoutExtension(path), File.ReadAllText(Repository.PathOf(path)))),
        ];
        string[] listed =
        [
            .. File.ReadLines(Repository.PathOf("tests", "Blockchain.Tests", "Input", "refusals.txt"))
                .Where(line => line is not ("" or ['#', ..])),
        ];

        Assert.True(
            found.Order().SequenceEqual(listed.Order()),
            "The input rules are frozen. Only a new option, or input that cannot have a right result, may stop a "
                + $"script.\nNot in refusals.txt:\n{Lacking(found, listed)}\nGone:\n{Lacking(listed, found)}");

        static string Lacking(string[] these, string[] those) =>
            string.Join('\n', these.Where(one => these.Count(one.Equals) > those.Count(one.Equals)));
    }

    [Theory]
    [InlineData("""string? Check() => $"the row {Line} is " + "too long.";""", 1)]
    [InlineData("""[GeneratedRegex("cents?|pence")] partial Regex Unit();""", 1)]
    [InlineData("""object Find() => new ListDoubt(1, "the row may be too long.");""", 2)]
    [InlineData("""string FindDoubt() => "the amount may be a sum.";""", 1)]
    [InlineData("""AdminParameter Yes = new("--yes", "Accept the warnings.");""", 0)]
    public void A_new_message_or_pattern_is_an_entry_unless_it_is_help(string member, int entries) =>
        EntriesOf("Reader", $"partial class Reader {{ {member} }}").Should().HaveCount(entries);

    private static IEnumerable<string> EntriesOf(string file, string source)
    {
        SyntaxNode root = CSharpSyntaxTree.ParseText(source).GetRoot();
        foreach (SyntaxNode text in root.DescendantNodes(node => !IsText(node)).Where(IsText))
        {
            string value = ValueOf(text);
            if (text.FirstAncestorOrSelf<AttributeSyntax>() is { } attribute)
            {
                if (attribute is { Name: IdentifierNameSyntax { Identifier.Text: "GeneratedRegex" } })
                {
                    SyntaxToken name = text.FirstAncestorOrSelf<MethodDeclarationSyntax>()!.Identifier;
                    yield return $"{file}.{name} {Digest(value)}";
                }
            }
            else if (Sentence().IsMatch(value) && !text.Ancestors().Any(IsExempt))
            {
                string[] words = value.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries);
                yield return $"{file}: {string.Join(' ', words.Take(NamingWords))}";
            }
        }

        // A doubt can borrow the message of another check.
        foreach (SyntaxNode doubt in root.DescendantNodes().OfType<ObjectCreationExpressionSyntax>()
            .Where(creation => $"{creation.Type}" == "ListDoubt"))
        {
            yield return $"{file}.{doubt.FirstAncestorOrSelf<MethodDeclarationSyntax>()?.Identifier} raises a doubt";
        }

        if (WordLists.Contains(file))
        {
            IEnumerable<SyntaxToken> tokens =
                root.DescendantNodes().OfType<FieldDeclarationSyntax>().SelectMany(field => field.DescendantTokens());
            yield return $"{file} {Digest(string.Concat(tokens))}";
        }
    }

    // The help of commands, options and routes.
    private static bool IsExempt(SyntaxNode node) => node switch
    {
        FieldDeclarationSyntax field => Help().IsMatch(field.Declaration.Type.ToString()),
        PropertyDeclarationSyntax property => Help().IsMatch(property.Type.ToString()),
        ClassDeclarationSyntax type => type.Identifier.Text is "OwnerRoutes" or "HelpText",
        _ => false,
    };

    private static bool IsText(SyntaxNode node) => node switch
    {
        BinaryExpressionSyntax sum => sum.IsKind(SyntaxKind.AddExpression) && (IsText(sum.Left) || IsText(sum.Right)),
        _ => node is InterpolatedStringExpressionSyntax || node.IsKind(SyntaxKind.StringLiteralExpression),
    };

    private static string ValueOf(SyntaxNode node) => node switch
    {
        LiteralExpressionSyntax literal => literal.Token.ValueText,
        InterpolatedStringTextSyntax text => text.TextToken.ValueText,
        InterpolatedStringExpressionSyntax text => string.Concat(text.Contents.Select(ValueOf)),
        BinaryExpressionSyntax sum => ValueOf(sum.Left) + ValueOf(sum.Right),
        _ => "…",
    };

    private static string Digest(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..8];

    [GeneratedRegex(@"\w.* .*\S(\.( |…*$)|…:$)")]
    private static partial Regex Sentence();

    [GeneratedRegex("CommandSpec|AdminCommand|AdminParameter")]
    private static partial Regex Help();
}
