// ESLint's recommended rules, with the globals of the place where a file runs.

const js = require("@eslint/js");
const globals = require("globals");

const inBrowser = ["sites/static/**"];

/** @type {import("eslint").Linter.Config[]} */
module.exports = [
  js.configs.recommended,
  { files: inBrowser, languageOptions: { globals: globals.browser } },
  { ignores: inBrowser, languageOptions: { globals: globals.node } },
];
