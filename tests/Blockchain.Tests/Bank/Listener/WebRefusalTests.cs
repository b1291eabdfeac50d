using Blockchain.Core.Bytes;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Tests.Bank.Listener;

/// <summary>Requests that the web listener refuses before it knows the caller.</summary>
[Slow]
public sealed class WebRefusalTests : IAsyncLifetime
{
    private readonly WebBank _bank = new();

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public ValueTask DisposeAsync() => _bank.DisposeAsync();

    [Theory]
    [InlineData("GET /nothing", "Accept: */*", 404)]
    [InlineData("GET /accounts", "Accept: */*", 400)]
    [InlineData("GET /accounts", "Blockchain-Proof: x", 400)]
    [InlineData(
        "GET /accounts", "Blockchain-Proof: 0000000000000000000000000000000000000000000000000000000000000000", 401)]
    [InlineData("GET /", "Host: other.test", 421)]
    [InlineData("GET /", "Origin: https://other.test", 403)]
    public async Task Refusals_are_rate_limited_but_files_and_members_are_not(string line, string header, int status)
    {
        await _bank.StartAsync();
        await _bank.JoinAsync();

        (await _bank.StatusAsync(line, header)).Should().Be(status);
        (await IsLimitedAsync(line, () => header)).Should().BeTrue();

        (await _bank.StatusAsync("GET /member/app.js")).Should().Be(200);
        (await _bank.ReadAsync(_bank.Uninvited, _bank.Keys)).Should().ContainSingle();
    }

    [Fact]
    public async Task Only_new_proofs_count_against_the_limit_for_signatures()
    {
        await _bank.StartAsync();
        await _bank.JoinAsync();
        Hash challenge = await ChallengeAsync();
        string repeated = ProofOf(challenge);
        (await _bank.StatusAsync("GET /accounts", repeated)).Should().Be(200);

        (await IsLimitedAsync("GET /accounts", () => repeated)).Should().BeFalse();

        // These are valid, so no later check would refuse them.
        (await IsLimitedAsync("GET /accounts", () => ProofOf(challenge))).Should().BeTrue();
    }

    [Fact]
    public async Task A_class_of_300_renews_its_challenges_at_once()
    {
        _bank.Options = _bank.Options with { ClassSize = 300 };
        await _bank.StartAsync();
        await _bank.JoinAsync();

        for (int i = 0; i < 300; i++)
        {
            (await _bank.StatusAsync("GET /accounts", ProofOf(Hash.Empty))).Should().Be(401);
            (await _bank.StatusAsync("GET /accounts", ProofOf(await ChallengeAsync()))).Should().Be(200);
        }
    }

    [Theory]
    [InlineData("Host: bank.test")]
    [InlineData("Origin: https://bank.test")]
    public async Task A_request_through_an_unknown_proxy_names_web_url(string header)
    {
        await _bank.StartAsync();

        using HttpResponseMessage answer = await _bank.SendAsync("GET /", header);

        (await answer.Content.ReadAsStringAsync()).Should().Contain("--web-url");
    }

    private string ProofOf(Hash challenge) =>
        $"{KeyProof.Header}: {KeyProof.Sign(_bank.BankPin, challenge, _bank.Keys)}";

    private async Task<Hash> ChallengeAsync()
    {
        using HttpResponseMessage answer = await _bank.SendAsync("GET /challenge");
        ChallengeDto? body = await answer.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<ChallengeDto>();
        Hash.TryParse(body!.Challenge, out Hash challenge).Should().BeTrue();
        return challenge;
    }

    private async Task<bool> IsLimitedAsync(string line, Func<string> header)
    {
        for (int i = 0; i < 10 * StrangerLimits.Requests; i++)
        {
            if (await _bank.StatusAsync(line, header()) == 429)
            {
                return true;
            }
        }

        return false;
    }
}
