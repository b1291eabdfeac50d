using Blockchain.Benchmarks;

return await LoadCommand.Create().Parse(args).InvokeAsync(new() { ProcessTerminationTimeout = null });
