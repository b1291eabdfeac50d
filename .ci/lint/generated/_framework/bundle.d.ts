// Stands in for the module that scripts/Bundler.cs adds to the published site.
export const BUNDLE: { name: string, hash: string };

/** The names of the files in the bundle. */
export const BUNDLED: Set<string>;

/** The size of all .wasm files. */
export const WASM_BYTES: number;
