// Drives Chromium for ops/bench/phone.sh, and prints a row for each visit of the page for a new password.
//
//   node ops/bench/phone.mjs SITE USER PASSWORD PAUSE_SECONDS CHROMIUM [OPTION...]

import { spawn } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";

const [site, user, password, pause, program, ...options] = process.argv.slice(2);
// Chromium's sandbox does not start as root.
const flags = ["--no-sandbox", "--disable-background-networking", "--no-proxy-server", "--remote-debugging-pipe"];
const chromium = spawn(program, [...flags, ...options], { stdio: ["ignore", "ignore", "ignore", "pipe", "pipe"] });
process.on("exit", () => chromium.kill());
const commands = /** @type {import("node:stream").Writable} */ (chromium.stdio[3]);
const replies = /** @type {import("node:stream").Readable} */ (chromium.stdio[4]);

// Emits a reply under its command's number, and an event under its name.
const devtools = new EventEmitter();
let unread = "";
replies.setEncoding("utf8").on("data", (chunk) => {
  const messages = (unread + chunk).split("\0");
  unread = messages.pop() ?? "";
  for (const message of messages.map((text) => JSON.parse(text))) devtools.emit(String(message.id ?? message.method), message.params ?? message);
});

/** @param {string} name */
const next = async (name) => (await once(devtools, name, { signal: AbortSignal.timeout(60_000) }))[0];

/** @type {{ id: number, sessionId?: string }} */
const envelope = { id: 0 };

/** @type {(method: string, params?: object) => Promise<any>} */
async function send(method, params = {}) {
  envelope.id += 1;
  commands.write(`${JSON.stringify({ ...envelope, method, params })}\0`);
  const { result, error } = await next(String(envelope.id));
  if (error || result.exceptionDetails) throw new Error(`${method}: ${JSON.stringify(error ?? result)}`);
  return result;
}

/** @param {string} expression */
const evaluate = async (expression) => (await send("Runtime.evaluate", { expression, awaitPromise: true })).result.value;

/** @param {string} url */
const open = (url) => Promise.all([next("Page.loadEventFired"), send("Page.navigate", { url })]);

/** @type {(selector: string, text: string) => Promise<void>} */
async function type(selector, text) {
  await evaluate(`document.querySelector(${JSON.stringify(selector)}).focus()`);
  await send("Input.insertText", { text });
}

/** @type {(selector: string) => Promise<unknown>} */
const shown = (selector) =>
  evaluate(`new Promise((done) => setInterval(() => document.querySelector(${JSON.stringify(selector)}) && done(), 50))`);

/** @type {Map<string, { url: string, bytes: number }>} */
const requests = new Map();
devtools.on("Network.requestWillBeSent", ({ requestId, request }) => requests.set(requestId, { url: request.url, bytes: 0 }));
devtools.on("Network.loadingFinished", ({ requestId, encodedDataLength }) => {
  const request = requests.get(requestId);
  if (request) request.bytes = encodedDataLength;
});

/** @type {(name: string, url: string) => Promise<void>} */
async function visit(name, url) {
  requests.clear();
  await open(url);
  await type("#new", "Seven-Blue-Herons-42");
  await shown("[data-requires].met");
  await shown("[data-strength]:not([hidden])");
  /** @type {string} */
  const late = await evaluate(`{
    const [{ loadEventStart }] = performance.getEntriesByType("navigation");
    performance.getEntriesByType("resource").filter((file) => file.startTime >= loadEventStart).map((file) => file.name).join(" ");
  }`);
  const all = [...requests.values()].filter((request) => request.bytes > 0);
  const early = all.filter((request) => !late.split(" ").includes(request.url));
  const [usable_bytes, all_bytes] = [early, all].map((some) => some.reduce((sum, request) => sum + request.bytes, 0));
  console.log(JSON.stringify({ measure: "phone", visit: name, requests: all.length, page_bytes: all[0].bytes, usable_bytes, all_bytes }));
  await open("about:blank");
}

const { targetId } = await send("Target.createTarget", { url: "about:blank" });
envelope.sessionId = (await send("Target.attachToTarget", { targetId, flatten: true })).sessionId;
await send("Page.enable");
await send("Network.enable");

await open(`${site}/self-service/start/change-password`);
for (const [field, value] of [["#name", user], ["#password", password]]) {
  await type(field, value);
  await Promise.all([next("Page.loadEventFired"), evaluate("document.activeElement.form.requestSubmit()")]);
}
const page = await evaluate("location.href");
await open("about:blank");
await send("Network.clearBrowserCache");
await visit("first", page);
await sleep(Number(pause) * 1000);
await visit("second", page);
chromium.kill();
