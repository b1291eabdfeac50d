// Programs compiled against earlier releases look for these types in this assembly.
using System.Runtime.CompilerServices;

[assembly: TypeForwardedTo(typeof(Blockchain.Commands.Failures))]
