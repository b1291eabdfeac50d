using Blockchain.Cli;

// First, and without any other part of the program: each part is a file that must be opened.
return OpenFiles.RaiseAndCheck() is { } limit ? OpenFiles.Refuse(limit) : await Utf8Console.RunAsync(args);
