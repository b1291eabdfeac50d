// Stands in for the runtime's loader, which exists only in the published site.
export const dotnet: any;
