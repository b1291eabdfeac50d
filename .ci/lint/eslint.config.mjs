// Paths are relative to the repository root, where scripts/lint runs ESLint.
import js from "@eslint/js";
import globals from "globals";

const browserFiles = ["**/wwwroot/**", "tests/Blockchain.WebTests/**"];
const workerFiles = ["**/wwwroot/**/worker.js"];

export default [
    js.configs.recommended,
    { rules: { eqeqeq: ["error", "smart"], "no-var": "error", "prefer-const": "error" } },
    { files: browserFiles, ignores: workerFiles, languageOptions: { globals: globals.browser } },
    { files: workerFiles, languageOptions: { globals: globals.worker } },
    { ignores: browserFiles, languageOptions: { globals: globals.node } },
];
