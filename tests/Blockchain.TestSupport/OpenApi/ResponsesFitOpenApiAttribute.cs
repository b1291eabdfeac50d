using System.Reflection;
using Xunit.v3;

namespace Blockchain.OpenApi;

/// <summary>Fails a test if a server in this process has sent a response that its OpenAPI document does not declare.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly)]
public sealed class ResponsesFitOpenApiAttribute : BeforeAfterTestAttribute
{
    private readonly ResponseWatch _watch = ResponseWatch.Instance;

    /// <inheritdoc/>
    public override void After(MethodInfo methodUnderTest, IXunitTest test)
    {
        if (_watch.TakeFaults() is [_, ..] faults)
        {
            throw new InvalidOperationException(string.Join("\n  ", faults.Prepend(
                "A response in this test, or in one that ran beside it, does not fit the OpenAPI document:")));
        }
    }
}
