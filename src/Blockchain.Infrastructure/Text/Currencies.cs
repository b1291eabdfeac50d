namespace Blockchain.Infrastructure.Text;

/// <summary>Recognizes currencies by ISO 4217 code, sign or common name.</summary>
public static class Currencies
{
    // Codes that are also words, names or abbreviations, and so prove nothing on their own.
    private static readonly HashSet<string> Wordlike =
        [.. "ALL AMD BAM BOB COP CUP DOP ERN GEL MAD MOP PEN PHP RON RUB SOS TOP TRY".Split(' ')];

    private static readonly HashSet<string> Codes =
    [
        .. Wordlike,
        .. ("AED AFN ANG AOA ARS AUD AWG AZN BBD BDT BGN BHD BIF BMD BND BRL BSD BTN BWP BYN BZD CAD CDF CHF CLP CNY "
            + "CRC CVE CZK DJF DKK DZD EGP ETB EUR FJD FKP GBP GHS GIP GMD GNF GTQ GYD HKD HNL HTG HUF IDR ILS INR IQD "
            + "IRR ISK JMD JOD JPY KES KGS KHR KMF KPW KRW KWD KYD KZT LAK LBP LKR LRD LSL LYD MDL MGA MKD MMK MNT MRU "
            + "MUR MVR MWK MXN MYR MZN NAD NGN NIO NOK NPR NZD OMR PAB PGK PKR PLN PYG QAR RSD RWF SAR SBD SCR SDG SEK "
            + "SGD SHP SLE SRD SSP STN SYP SZL THB TJS TMT TND TTD TWD TZS UAH UGX USD UYU UZS VES VND VUV WST XAF XCD "
            + "XCG XOF XPF YER ZAR ZMW ZWG").Split(' '),
    ];

    /// <summary>The code of the currency that a cell names, or a sign that several share; null for other text.
    /// </summary>
    public static string? Of(string cell) => cell.Trim().ToUpperInvariant() switch
    {
        "€" or "EURO" or "EUROS" => "EUR",
        "POUND" or "POUNDS" => "£",
        "STERLING" or "POUND STERLING" => "GBP",
        "US$" or "US DOLLAR" or "US DOLLARS" => "USD",
        "DOLLAR" or "DOLLARS" => "$",
        "₹" or "RUPEE" or "RUPEES" => "INR",
        "YEN" => "JPY",
        "YUAN" or "RMB" => "CNY",
        "SWISS FRANC" or "SWISS FRANCS" => "CHF",
        [var sign] when char.GetUnicodeCategory(sign) == System.Globalization.UnicodeCategory.CurrencySymbol =>
            sign.ToString(),
        var code => Codes.Contains(code) ? code : null,
    };

    public static bool IsWordlike(string currency) => Wordlike.Contains(currency);

    /// <summary>Whether two results of <see cref="Of"/> can mean the same currency.</summary>
    public static bool Agree(string a, string b) => a == b || IsSignOf(a, b) || IsSignOf(b, a);

    private static bool IsSignOf(string sign, string code) => (sign, code)
        is ("$", [_, _, 'D'] or "ARS" or "BRL" or "CLP" or "COP" or "CUP" or "CVE" or "DOP" or "MOP" or "MXN" or "NIO"
                or "TOP" or "UYU" or "WST")
            or ("£", "EGP" or "FKP" or "GBP" or "GIP" or "LBP" or "SDG" or "SHP" or "SSP" or "SYP")
            or ("¥", "JPY" or "CNY");
}
