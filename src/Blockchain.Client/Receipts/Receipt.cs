using System.Text.Json;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.Receipts;

/// <summary>What shows a third party that a payment stands in a ledger: the payer's signature, and the bank's over the
/// place. The other payments that the payer signed with it are not shown.</summary>
/// <param name="Previous">Hash of the block before.</param>
/// <param name="Payment">A transfer, or a deposit, for which the bank is the payer.</param>
/// <param name="Request">Digests of all transfers that the payer signed together.</param>
/// <param name="Signature">The payer's signature over them.</param>
/// <param name="Following">The blocks from there to the checkpoint.</param>
public sealed record Receipt(
    Hash Ledger, PublicKey BankKey, PublicKey PayerKey, long Index, Hash Previous, Block Payment,
    IReadOnlyList<Hash> Request, Signature Signature, IReadOnlyList<ReadOnlyMemory<byte>> Following,
    Checkpoint Checkpoint)
{
    public const string Kind = "RECEIPT";

    /// <summary>All transfers of a format 1 request, whose signature covers them and not their digests. Empty for
    /// later formats.</summary>
    public IReadOnlyList<Transfer> Transfers { get; private init; } = [];

    public Transfer Transfer => Payment.Movement!.Value.Transfer;

    public Outcome Outcome => Payment.Movement!.Value.Outcome;

    /// <summary>Who signed it, in words, once a ledger has shown whose key <see cref="PayerKey"/> is. An aborted
    /// correction does not show that its signer was a guardian.</summary>
    public string Signers => Transfer switch
    {
        _ when Payment is OperatorBlock => "the bank",
        { Terms: TransferTerms.Collection } => $"the collector (client {Transfer.Signer}) and by the bank",
        { Terms: TransferTerms.Correction } when Transfer.Signer != Transfer.From && Outcome == Outcome.Success =>
            $"a guardian (client {Transfer.Signer}) and by the bank",
        { Terms: TransferTerms.Correction or Setting } => $"client {Transfer.Signer} and by the bank",
        _ => "the payer and by the bank",
    };

    /// <summary>Finds a payment and everything that shows it.</summary>
    /// <exception cref="CliException">The ledger does not hold it, or the bank has not signed for it yet.</exception>
    /// <exception cref="IntegrityException">The ledger is damaged.</exception>
    public static async Task<Receipt> MakeAsync(IBlockSource source, TransferId id, CancellationToken cancellation)
    {
        Checkpoint? earlier = await source.ReadCheckpointAsync(null, cancellation);
        LedgerState ledger = new();
        List<Block.Payment> request = [];
        List<ReadOnlyMemory<byte>> following = [];
        (Receipt? found, bool isWhole) = (null, false);
        await foreach (RawBlock raw in source.ReadAsync(RawBlocks.Refuse, cancellation))
        {
            Block block = RawBlocks.Decode(raw);
            (long index, Hash previous) = (ledger.Count, ledger.Head);
            if (ledger.TryAppend(block) is var fault && fault != LedgerFault.None)
            {
                throw new IntegrityException(index, fault.Describe());
            }

            if (block is Block.Payment payment && (found is null || payment.Key.Token == found.Payment.Key.Token))
            {
                if (payment.Owner is not null)
                {
                    request.Clear();
                }

                request.Add(payment);
                if (payment.Transfer.Id == id)
                {
                    found = new Receipt(
                        ledger.LedgerId, ledger.BankKey, ledger.Find(payment.Transfer.Signer)!.PublicKey, index,
                        previous, payment, [], request[0].Owner!.Value.Signature, following,
                        await FindCheckpointAsync(source, earlier, index, ledger.Head, cancellation));
                }
            }

            if (block is OperatorBlock signed && signed.Movement?.Transfer.Id == id)
            {
                request.Clear();
                found = new Receipt(
                    ledger.LedgerId, ledger.BankKey, ledger.BankKey, index, previous, signed, [], signed.Signature,
                    following, await FindCheckpointAsync(source, earlier, index, ledger.Head, cancellation));
            }

            if (index > found?.Index && index <= found.Checkpoint.Index)
            {
                following.Add(block.Canonical);
            }

            isWhole |= found is not null && ledger.IsWhole && !AuditHistory.AwaitsView(block);
            if (found is not null && isWhole && index >= found.Checkpoint.Index
                && (block.Format > 1 || !BlockGroup.Continues(found.Payment, block)))
            {
                return found.Complete(request);
            }
        }

        if (found is { Payment.Format: 1 } && ledger.Count > found.Checkpoint.Index)
        {
            return found.Complete(request);
        }

        throw new CliException(ExitCode.Failed, found switch
        {
            null => $"{source.Title} holds no transfer {id}.",
            _ when isWhole => NotSigned(found.Index),
            _ => $"{source.Title} ends inside the request or view change of block {found.Index}. Use a complete copy.",
        });
    }

    /// <summary>Reads what <see cref="ToBytes"/> wrote.</summary>
    /// <exception cref="FormatFaultException">It is no receipt.</exception>
    public static Receipt Read(ReadOnlySpan<byte> bytes)
    {
        try
        {
            ReceiptDto dto = JsonSerializer.Deserialize(bytes, WireJson.Default.ReceiptDto)!;
            return BlockJson.ToBlock(dto.Block) is { Movement: not null } payment
                ? new Receipt(
                    ReadHash(dto.Ledger), ReadKey(dto.BankKey), ReadKey(dto.PayerKey), dto.Block.Index,
                    ReadHash(dto.Block.PreviousHash), payment, [.. dto.Request.Select(ReadHash)],
                    Core.Bytes.Signature.TryParse(dto.Signature, out Signature signature) ? signature : throw Broken(),
                    [.. dto.Following.Select(text => new ReadOnlyMemory<byte>(Convert.FromHexString(text)))],
                    WireConvert.ToCheckpoint(dto.Checkpoint))
                { Transfers = [.. (dto.Transfers ?? []).Select(DecodeFormat1)] }
                : throw Broken();
        }
        catch (Exception fault) when (fault is JsonException or FormatException or ArgumentNullException)
        {
            throw Broken();
        }
    }

    /// <summary>The receipt as JSON, on one line.</summary>
    public byte[] ToBytes() => JsonSerializer.SerializeToUtf8Bytes(
        new ReceiptDto(
            Kind, Ledger.ToString(), BankKey.ToString(), PayerKey.ToString(),
            BlockJson.From(Payment, Index, Previous, Payment.HashAfter(Previous), settled: true),
            [.. Request.Select(digest => digest.ToString())], Signature.ToString(),
            [.. Following.Select(block => Convert.ToHexStringLower(block.Span))], WireConvert.ToDto(Checkpoint))
        { Transfers = Payment.Format == 1 ? [.. Transfers.Select(EncodeFormat1)] : null },
        WireJson.Default.ReceiptDto);

    /// <summary>What is wrong with it, as a sentence; null when everything holds.</summary>
    public string? FindFault(ISignatureScheme signatures)
    {
        Hash head = Following.Aggregate(
            Payment.HashAfter(Previous), static (hash, block) => Hash.Link(hash, block.Span));
        if (Index < 1 || Checkpoint.Index != Index + Following.Count || Checkpoint.Hash != head)
        {
            return "the bank signed for another block, or this one was changed";
        }

        if (!Checkpoint.IsSignedBy(BankKey, Ledger, signatures))
        {
            return "the transfer's position was not signed with the bank's key";
        }

        if (Payment is OperatorBlock deposit)
        {
            bool isSigned = (PayerKey, Signature, Request.Count) == (BankKey, deposit.Signature, 0)
                && signatures.Verify(BankKey, deposit.Digest(Ledger), Signature);
            return isSigned ? null : "the deposit was not signed with the bank's key";
        }

        if (Payment is Block.Payment { Owner: { } owner } && owner != new OwnerSignature(Request.Count, Signature))
        {
            return "its request or signature is not the one in its block";
        }

        (Token token, int place) = (Payment.Key.Token, Payment.Key.Seq);
        Hash signed = Payment.Format == 1
            ? new SignedRequest(Payment.Epoch, token, Transfers, Signature) { Format = 1 }.Digest(Ledger)
            : SignedRequest.Digest(Ledger, Payment.Epoch, token, Request);
        bool isPart = Payment.Format == 1
            ? Request.Count == 0 && Transfers.ElementAtOrDefault(place) == Transfer
            : place < Request.Count && Request[place] == Transfer.Digest();
        return isPart && Transfer.Signer == token.Client && signatures.Verify(PayerKey, signed, Signature)
            ? null
            : "the transfer was not signed with the signer's key";
    }

    private Receipt Complete(List<Block.Payment> request)
    {
        Receipt whole = Payment.Format > 1
            ? this with { Request = [.. request.Select(each => each.Transfer.Digest())] }
            : this with { Transfers = [.. request.Select(each => each.Transfer)] };
        return whole.FindFault(new EcdsaP256()) is { } fault ? throw new IntegrityException(Index, fault) : whole;
    }

    private static string EncodeFormat1(Transfer transfer)
    {
        CanonicalWriter writer = new();
        transfer.WriteFormat1(writer);
        return Convert.ToHexStringLower(writer.Written);
    }

    private static Transfer DecodeFormat1(string hex)
    {
        CanonicalReader reader = new(Convert.FromHexString(hex));
        Transfer transfer = Transfer.ReadFormat1(ref reader);
        reader.End();
        return transfer;
    }

    private static async Task<Checkpoint> FindCheckpointAsync(
        IBlockSource source, Checkpoint? earlier, long index, Hash hash, CancellationToken cancellation)
    {
        // A running bank signs for just this block. Others have one that may be far behind it, or ahead of all they
        // give.
        Checkpoint? own = await source.ReadCheckpointAsync(index, cancellation);
        Checkpoint? nearest = own?.Index == index || earlier is null ? own : earlier;
        if (nearest?.Index >= index)
        {
            return nearest;
        }

        Checkpoint? fresh = await source.RequestCheckpointAsync(index, cancellation);
        return fresh is not null && (fresh.Index > index || (fresh.Index, fresh.Hash) == (index, hash))
            ? fresh
            : throw new CliException(ExitCode.Failed, NotSigned(index));
    }

    private static string NotSigned(long index) =>
        $"the bank has not signed for block {index} in this copy. Use the running bank's address as the source.";

    private static FormatFaultException Broken() => new("it is not a receipt, or it was modified");

    private static Hash ReadHash(string text) => Hash.TryParse(text, out Hash hash) ? hash : throw Broken();

    private static PublicKey ReadKey(string text) => PublicKey.TryParse(text, out PublicKey key) ? key : throw Broken();
}
