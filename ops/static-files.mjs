#!/usr/bin/env node
// Run this after any change in sites/static. It writes the dictionary of the strength meter, the hashes by which scripts name other
// files, and sites/static/compressed. The results are checked in, since Brotli's best level is too slow for every build.

import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { runInNewContext } from "node:vm";
import { brotliCompressSync, brotliDecompressSync, gunzipSync, gzipSync } from "node:zlib";

process.chdir(`${import.meta.dirname}/../sites/static`);

/**
 * The notation of zxcvbn-ts: a capital letter says how many characters a word shares with the one before it.
 * @param {string[]} words
 */
function frontCoded(words) {
  const coded = words.map((word, at) => {
    let shared = 0;
    while (shared < Math.min(word.length, 25) && word[shared] === words[at - 1]?.[shared]) shared += 1;
    return String.fromCharCode(65 + shared) + word.slice(shared);
  });
  return coded.join("");
}

// The exact order of rare passwords takes more bytes than all else in the dictionary, and says little about their strength.
function sortedDictionary() {
  const source = readFileSync("zxcvbn-ts/common.js", "utf8");
  /** @type {string[]} */
  const ranked = runInNewContext(`${source}\nzxcvbnts["language-common"].dictionary["passwords-common"]`);
  // Only these keep their exact ranks, so that the page stays within 300 KB. The others are off by up to a factor of four.
  const words = ranked.slice(0, 1000);
  while (words.length < ranked.length) words.push(...ranked.slice(words.length, words.length * 4).sort());
  return source.replace(/(?<=var passwords = decompress\().*(?=\);)/, () => JSON.stringify(frontCoded(words)));
}

/** @param {string} name */
const pathOf = (name) => (name === "zxcvbn-ts/common.js" ? "zxcvbn-ts/common-sorted.js" : name);

/**
 * Returns a file's content, after it has updated each `"NAME?v=HASH"` in it.
 * @param {string} name
 * @returns {Buffer}
 */
function withHashes(name) {
  if (/^[\w-]+\.js$/.test(name)) {
    /** @type {(named: string) => string} */
    const hash = (named) => createHash("sha256").update(withHashes(named)).digest("hex").slice(0, 16);
    writeFileSync(name, readFileSync(name, "utf8").replace(/"([\w./-]+)\?v=\w*"/g, (_, named) => `"${named}?v=${hash(named.replace(/^\.\//, ""))}"`));
  }
  return readFileSync(pathOf(name));
}

/** @type {[string, (content: Buffer) => Buffer, (content: Buffer) => Buffer][]} */
const codings = [
  ["br", brotliCompressSync, brotliDecompressSync],
  ["gz", (content) => gzipSync(content, { level: 9 }), gunzipSync],
];

writeFileSync(pathOf("zxcvbn-ts/common.js"), sortedDictionary());
const own = readdirSync(".").filter((name) => /\.(css|js|svg|wasm)$/.test(name));
for (const name of [...own, "zxcvbn-ts/core.js", "zxcvbn-ts/common.js"]) {
  const content = withHashes(name);
  for (const [ending, compress, decompress] of codings) {
    const path = `compressed/${pathOf(name)}.${ending}`;
    // Another release of Node.js may compress differently, which is no reason for a change.
    if (existsSync(path) && decompress(readFileSync(path)).equals(content)) continue;
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, compress(content));
  }
}
