// Paths are relative to the repository root, where scripts/lint runs ESLint.
import js from "@eslint/js";
import globals from "globals";

const browserFiles = ["**/wwwroot/**", "tests/Blockchain.WebTests/**"];

export default [
    js.configs.recommended,
    { rules: { eqeqeq: ["error", "smart"], "no-var": "error", "prefer-const": "error" } },
    { files: browserFiles, languageOptions: { globals: globals.browser } },
    { ignores: browserFiles, languageOptions: { globals: globals.node } },
];
