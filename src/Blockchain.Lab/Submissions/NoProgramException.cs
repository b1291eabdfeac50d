namespace Blockchain.Lab.Submissions;

/// <summary>A submission is empty or has only documents, so it is known to earn no points.</summary>
internal sealed class NoProgramException(string message) : Exception(message);
