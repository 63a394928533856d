// Shows how hard a new password would be to guess. The estimator and its list of common passwords are large,
// so they are fetched only when the user begins to type. No input leaves the page.

const shown = document.querySelector("[data-strength]");
const input = document.getElementById(shown.dataset.strength);
const meter = shown.querySelector("meter");
const requirements = [...document.querySelectorAll("[data-requires]")].flatMap((line) => JSON.parse(line.dataset.requires));
const names = requirements.flatMap((requirement) => requirement["no-words"]?.words ?? []);

const run = (source) =>
  new Promise((done, failed) => {
    const script = document.createElement("script");
    script.src = new URL(source, import.meta.url).href;
    script.addEventListener("load", done);
    script.addEventListener("error", failed);
    document.head.append(script);
  });

async function estimator() {
  await Promise.all([run("zxcvbn-ts/core.js?v=dbb38801628e8051"), run("zxcvbn-ts/common.js?v=b2d3e1d7d55da65b")]);
  const { core, "language-common": common } = globalThis.zxcvbnts;
  return new core.ZxcvbnFactory({ dictionary: common.dictionary, graphs: common.adjacencyGraphs });
}

let loading;
input.addEventListener("input", async () => {
  loading ??= estimator();
  const { score } = (await loading).check(input.value, names);
  meter.value = score;
  for (const word of shown.querySelectorAll("[data-score]")) word.hidden = Number(word.dataset.score) !== score;
  shown.hidden = input.value === "";
});
