using System.Globalization;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Infrastructure.Http;

/// <summary>Blocks as JSON shows them, and back. What comes back has the same canonical bytes.</summary>
public static class BlockJson
{
    private const byte ImpliedFormat = 2;
    private const string TimeFormat = "yyyy-MM-dd'T'HH:mm:ss.fff'Z'";
    private static readonly long MaxUnixMs = DateTimeOffset.MaxValue.ToUnixTimeMilliseconds();

    /// <summary>A block at its place.</summary>
    public static BlockDto From(Block block, long index, Hash previous, Hash hash, bool settled)
    {
        BlockDto dto = new()
        {
            Index = index,
            Format = block.Format == ImpliedFormat ? null : block.Format,
            Kind = block.Kind,
            Epoch = block.Epoch,
            Clock = block.Key.Token.Clock,
            Client = block.Key.Token.Client,
            Seq = block.Key.Seq,
            Timestamp = FormatTime(block.UnixMs),
            PreviousHash = previous.ToString(),
            Hash = hash.ToString(),
            Settled = settled,
        };
        return block switch
        {
            Block.Open open => dto with
            {
                Account = open.Account,
                Name = open.Name,
                Amount = open.Deposit.ToString(),
                PublicKey = open.PublicKey.ToString(),
            },
            Block.View view => dto with { Members = [.. view.Members], BankKey = view.BankKey.ToString() },
            Block.Payment payment => dto with
            {
                Txid = payment.Transfer.Id.ToString(),
                From = payment.Transfer.From,
                To = payment.Transfer.To,
                Amount = payment.Transfer.Amount.ToString(),
                Status = payment.Outcome.Status(),
                Reason = payment.Outcome.Reason(),
                Memo = payment.Transfer.Memo,
                PaymentKey = payment.Transfer.PaymentKey.Length > 0 ? payment.Transfer.PaymentKey : null,
                Transfers = block.Format == 1 ? null : payment.Owner?.Transfers,
                Signature = payment.Owner?.Signature.ToString(),
                Booked = payment.BookedMs is { } booked ? FormatTime(booked) : null,
                Withdrawal = payment.Transfer.Terms is TransferTerms.Withdrawal,
                RefundOf = (payment.Transfer.Terms as TransferTerms.Refund)?.Original.ToString(),
                Batch = (payment.Transfer.Terms as TransferTerms.Atomic)?.Batch.ToString(),
                BatchSize = (payment.Transfer.Terms as TransferTerms.Atomic)?.Size,
                Collection = payment.Transfer.Terms is TransferTerms.Collection,
                CorrectionOf = (payment.Transfer.Terms as TransferTerms.Correction)?.Deposit.ToString(),
                PaysClaim = (payment.Transfer.Terms as TransferTerms.ClaimPayment)?.Claim,
                Setting = payment.Transfer.Terms is Setting setting ? SettingDto.From(setting) : null,
            },
            ImportBlock { Terms: var terms } import => dto with
            {
                Account = terms.Account,
                Amount = terms.Debt.ToString(),
                CreditLimit = terms.CreditLimit.ToString(),
                Settings = [.. terms.Settings.Select(SettingDto.From)],
                Signature = import.Signature.ToString(),
            },
            OperatorBlock signed => WithOrder(
                dto with { Account = signed.Order.Account, Signature = signed.Signature.ToString() }, signed.Order),
            Block.KeyChange change => dto with
            {
                Account = change.Account,
                PublicKey = change.PublicKey.ToString(),
                Signature = change.Signature.ToString(),
            },
            _ => throw new InvariantException($"{block.Kind} has no form in JSON"),
        };
    }

    /// <summary>The block that a JSON object describes. Its hash is for the caller to check.</summary>
    /// <exception cref="FormatFaultException">A field is missing or is not what its name says.</exception>
    public static Block ToBlock(BlockDto dto)
    {
        Block.CheckFormat(dto.Format ?? ImpliedFormat);
        byte format = (byte)(dto.Format ?? ImpliedFormat);
        BlockKey key = new(new Token(Parse.Range(dto.Clock, "clock"), Parse.Number(dto.Client, "client")), dto.Seq);
        if (dto.Seq is < 0 or > ushort.MaxValue)
        {
            throw Parse.Fault("seq");
        }

        int epoch = Parse.Number(dto.Epoch, "epoch");
        long time = ParseTime(dto.Timestamp);
        Block block = dto.Kind switch
        {
            "OPEN" => new Block.Open(
                epoch,
                key,
                time,
                Parse.Number(dto.Account, "account"),
                Parse.Text(dto.Name, Limits.NameCharacters, "name"),
                ParseAmount(dto.Amount),
                Parse.Key(dto.PublicKey, "publicKey"))
            { Format = format },
            "VIEW" => new Block.View(epoch, key, time, ParseMembers(dto.Members), Parse.Key(dto.BankKey, "bankKey"))
            { Format = format },
            "TRANSFER" => ToPayment(dto, format, epoch, key, time),
            "KEY" when format > 1 => new Block.KeyChange(
                epoch, key, time, Parse.Number(dto.Account, "account"), Parse.Key(dto.PublicKey, "publicKey"),
                Parse.Signature(dto.Signature, "signature"))
            { Format = format },
            "IMPORT" when format >= Block.MandateFormat =>
                new ImportBlock(epoch, key, time, ToOpeningTerms(dto), Parse.Signature(dto.Signature, "signature"))
                { Format = format },
            _ when format >= Block.BookkeepingFormat && ToOrder(dto) is var order && format >= order.Format =>
                new OperatorBlock(epoch, key, time, order, Parse.Signature(dto.Signature, "signature"))
                { Format = format },
            _ => throw Parse.Fault("kind"),
        };
        return block;
    }

    /// <summary>Milliseconds since 1970 as ISO 8601, UTC. Times beyond the year 9999 stay numbers.</summary>
    public static string FormatTime(long unixMs) => unixMs <= MaxUnixMs
        ? DateTimeOffset.FromUnixTimeMilliseconds(unixMs).ToString(TimeFormat, CultureInfo.InvariantCulture)
        : unixMs.ToString(CultureInfo.InvariantCulture);

    private static BlockDto WithOrder(BlockDto dto, OperatorOrder order) => order switch
    {
        OperatorOrder.Deposit deposit => dto with
        {
            Txid = deposit.Id.ToString(),
            Amount = deposit.Amount.ToString(),
            Memo = deposit.Memo,
            PaymentKey = deposit.Key.Length > 0 ? deposit.Key : null,
            ValueDate = deposit.ValueDate,
        },
        OperatorOrder.Limit limit => dto with { Amount = limit.Amount.ToString() },
        OperatorOrder.Close => dto,
        _ => throw new InvariantException($"{dto.Kind} has no form in JSON"),
    };

    private static OperatorOrder ToOrder(BlockDto dto) => dto.Kind switch
    {
        "DEPOSIT" => new OperatorOrder.Deposit(
            Parse.Number(dto.Account, "account"), ParseAmount(dto.Amount), ParseId(dto.Txid, "txid"),
            Parse.Text(dto.Memo, Limits.MemoCharacters, "memo"),
            Parse.Text(dto.PaymentKey ?? string.Empty, Limits.PaymentKeyCharacters, "paymentKey"))
        { ValueDate = dto.ValueDate },
        "LIMIT" => new OperatorOrder.Limit(Parse.Number(dto.Account, "account"), ParseAmount(dto.Amount)),
        "CLOSE" => new OperatorOrder.Close(Parse.Number(dto.Account, "account")),
        _ => throw Parse.Fault("kind"),
    };

    private static OpeningTerms ToOpeningTerms(BlockDto dto) =>
        dto.Settings?.Select(each => each?.ToSetting()).ToArray() is
            [Setting.DisplayName name, Setting.Guardians guardians, .. var rest]
            && rest is [] or [Setting.Allow { Collector: > 0 }]
            ? new OpeningTerms(
                Parse.Number(dto.Account, "account"), ParseAmount(dto.Amount), ParseAmount(dto.CreditLimit), name.Text,
                guardians, rest.FirstOrDefault() as Setting.Allow)
            : throw Parse.Fault("settings");

    private static TransferTerms? ToTerms(BlockDto dto)
    {
        TransferTerms?[] stated =
        [
            dto.Withdrawal ? new TransferTerms.Withdrawal() : null,
            dto.RefundOf is { } original ? new TransferTerms.Refund(ParseId(original, "refundOf")) : null,
            (dto.Batch, dto.BatchSize) switch
            {
                (null, null) => null,
                (var batch, int size and >= 0 and <= ushort.MaxValue) =>
                    new TransferTerms.Atomic(ParseId(batch, "batch"), size),
                _ => throw Parse.Fault("batchSize"),
            },
            dto.Collection ? new TransferTerms.Collection() : null,
            dto.CorrectionOf is { } id ? new TransferTerms.Correction(ParseId(id, "correctionOf"), dto.Client) : null,
            dto.PaysClaim is { } claim
                ? new TransferTerms.ClaimPayment(Parse.Text(claim, Limits.PaymentKeyCharacters, "paysClaim"))
                : null,
            dto.Setting?.ToSetting(),
        ];
        return stated.Count(static terms => terms is not null) <= 1
            ? Array.Find(stated, static terms => terms is not null)
            : throw new FormatFaultException("a transfer has only one kind of terms");
    }

    internal static TransferId ParseId(string? text, string name) =>
        TransferId.TryParse(text, out TransferId id) ? id : throw Parse.Fault(name);

    private static Block.Payment ToPayment(BlockDto dto, byte format, int epoch, BlockKey key, long time)
    {
        TransferId id = ParseId(dto.Txid, "txid");
        if (!Outcomes.TryParse(dto.Status, dto.Reason, out Outcome outcome))
        {
            throw Parse.Fault("status");
        }

        if (dto.Signature is not null != (key.Seq == 0))
        {
            throw new FormatFaultException("only the first block of a request must carry a signature");
        }

        Transfer transfer = new(
            id,
            Parse.Number(dto.From, "from"),
            Parse.Number(dto.To, "to"),
            ParseAmount(dto.Amount),
            Parse.Text(dto.Memo, Limits.MemoCharacters, "memo"),
            time,
            Parse.Text(dto.PaymentKey ?? string.Empty, Limits.PaymentKeyCharacters, "paymentKey"))
        { Terms = ToTerms(dto) };
        long? booked = format >= Block.BookkeepingFormat ? ParseTime(dto.Booked, "booked") : null;
        if (Block.Payment.FormatOf(transfer, outcome) is var needed && needed > Math.Max(format, ImpliedFormat))
        {
            throw new FormatFaultException($"this transfer needs format {needed}");
        }

        if (format == 1 && (dto.PaymentKey is not null || outcome > Outcome.InvalidAmount))
        {
            throw new FormatFaultException("format 1 has no idempotency keys");
        }

        OwnerSignature? owner = dto.Signature is null ? null
            : format == 1 ? OwnerSignature.OfFormat1(Parse.Signature(dto.Signature, "signature"))
            : ParseOwner(dto);
        return new Block.Payment(epoch, key, transfer, outcome, owner, booked) { Format = format };
    }

    private static OwnerSignature ParseOwner(BlockDto dto) => dto.Transfers is > 0 and <= Limits.RequestTransfers
        ? new OwnerSignature(dto.Transfers.Value, Parse.Signature(dto.Signature, "signature"))
        : throw Parse.Fault("transfers");

    private static int[] ParseMembers(int[]? members) =>
        members is not null && members.Length <= Limits.Members && members.All(member => member >= 0)
            ? members
            : throw Parse.Fault("members");

    // Not Money.Parse: a ledger may hold amounts that no transfer may ask for, as aborted blocks or a deposit of 0.
    internal static Money ParseAmount(string? text)
    {
        const int Decimals = 3;
        if (text is not null && text.Length > Decimals && text[^Decimals] == '.'
            && long.TryParse(
                string.Concat(text.AsSpan(0, text.Length - Decimals), text.AsSpan(text.Length - Decimals + 1)),
                NumberStyles.None,
                CultureInfo.InvariantCulture,
                out long minor)
            && new Money(minor).ToString() == text)
        {
            return new Money(minor);
        }

        throw Parse.Fault("amount");
    }

    private static long ParseTime(string? text, string name = "timestamp")
    {
        if (DateTimeOffset.TryParseExact(
            text,
            TimeFormat,
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal,
            out DateTimeOffset time) && time >= DateTimeOffset.UnixEpoch)
        {
            return time.ToUnixTimeMilliseconds();
        }

        return long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long unixMs)
            && unixMs > MaxUnixMs
            ? unixMs
            : throw Parse.Fault(name);
    }
}
