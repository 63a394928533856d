// Conveniences for pages that also work without scripts: reveal typed secrets, check password rules while the user
// types, prevent a second submit. Input leaves the page only through the form.

const kinds = [/\p{Lu}/u, /\p{Ll}/u, /[\p{Lt}\p{Lm}\p{Lo}]/u, /\p{N}/u, /[^\p{L}\p{N}]/u];

// The characters as a rule compares them; the rules are those of raft/domain/src/policy/password_rules/patterns.rs.
const characters = (text, exact) => [...(exact ? text : text.toLowerCase())];

const longestRun = (text, follows) => {
  let longest = 0;
  let run = 0;
  text.forEach((next, place) => {
    run = place > 0 && follows(text[place - 1], next) ? run + 1 : 1;
    longest = Math.max(longest, run);
  });
  return longest;
};

const follows = (one, next) =>
  /^[\p{Alphabetic}\p{N}]$/u.test(one) && /^[\p{Alphabetic}\p{N}]$/u.test(next) && one.codePointAt(0) + 1 === next.codePointAt(0);

const mirroredEnds = (text) => {
  const half = Math.floor(text.length / 2);
  let ends = 0;
  while (ends < half && text[ends] === text[text.length - 1 - ends]) ends += 1;
  return ends;
};

const longestPalindrome = (text) => {
  let longest = 0;
  for (let middle = 0; middle < text.length; middle += 1) {
    for (const odd of [0, 1]) {
      let around = 0;
      while (middle - 1 - around >= 0 && middle + odd + around < text.length && text[middle - 1 - around] === text[middle + odd + around]) around += 1;
      longest = Math.max(longest, 2 * around + odd);
    }
  }
  return longest;
};

const pattern = (measure) => (text, rule, exact) => text !== "" && measure(characters(text, exact)) <= Number(rule);

const checks = {
  row: pattern((text) => longestRun(text, (one, next) => one === next)),
  often: pattern((text) => Math.max(...text.map((one) => text.filter((other) => other === one).length))),
  sequence: pattern((text) => Math.max(longestRun(text, follows), longestRun(text, (one, next) => follows(next, one)))),
  palindrome: (text, _, exact) => {
    const all = characters(text, exact);
    return text !== "" && (all.length < 2 || mirroredEnds(all) < Math.floor(all.length / 2));
  },
  ends: pattern(mirroredEnds),
  part: pattern(longestPalindrome),
  min: (text, rule) => [...text].length >= Number(rule),
  max: (text, rule) => text !== "" && [...text].length <= Number(rule),
  kinds: (text, rule) => kinds.filter((kind) => kind.test(text)).length >= Number(rule),
  names: (text, rule) => text !== "" && !rule.split("\n").some((name) => name && text.toLowerCase().includes(name)),
};

const words = document.getElementById("main").dataset;

// Adds a button that shows or hides the field's text. `shown` is the initial state.
function addReveal(input, shown) {
  const button = document.createElement("button");
  button.type = "button";
  button.className = "quiet reveal";
  const show = (shown) => {
    input.type = shown ? "text" : "password";
    button.textContent = shown ? words.hide : words.show;
    const label = document.querySelector(`label[for="${CSS.escape(input.id)}"]`)?.textContent ?? "";
    button.setAttribute("aria-label", `${button.textContent}: ${label}`);
  };
  show(shown);
  button.addEventListener("click", () => show(input.type === "password"));
  input.form?.addEventListener("submit", () => show(false));
  const row = document.createElement("div");
  row.className = "secret";
  input.replaceWith(row);
  row.append(input, button);
}

function followRules(list) {
  const input = document.getElementById(list.dataset.rules);
  const confirm = document.getElementById(list.dataset.confirm);
  const update = () => {
    for (const item of list.children) {
      const { rule, value, exact } = item.dataset;
      const met = rule === "same" ? input.value !== "" && confirm.value === input.value : checks[rule]?.(input.value, value, exact !== undefined);
      item.classList.toggle("met", Boolean(met));
    }
  };
  input?.addEventListener("input", update);
  confirm?.addEventListener("input", update);
}

// Times come in UTC: a browser knows its reader's zone, and the server does not.
function tellOwnTime(root) {
  const told = /(\d{4}-\d{2}-\d{2}) (\d{2}:\d{2}) UTC(?![+-])/;
  const clock = new Intl.DateTimeFormat(document.documentElement.lang, { dateStyle: "medium", timeStyle: "short" });
  const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  const found = [];
  while (texts.nextNode()) {
    if (told.test(texts.currentNode.data) && !texts.currentNode.parentElement.closest("code, textarea, select")) found.push(texts.currentNode);
  }
  for (let text of found) {
    for (let match = told.exec(text.data); match; match = told.exec(text.data)) {
      const utc = text.splitText(match.index);
      text = utc.splitText(match[0].length);
      const time = document.createElement("time");
      time.dateTime = `${match[1]}T${match[2]}Z`;
      time.title = match[0];
      time.textContent = clock.format(new Date(time.dateTime));
      utc.replaceWith(time);
    }
  }
}

// Some forms are answered with a page, since no redirect may carry what it shows, such as a passcode. Such a page names
// the address that reload and Back load instead of sending the form again.
if (words.address) {
  history.replaceState(null, "", words.address);
  // Browsers may keep the page itself for Back, with its secrets and a state that is over.
  addEventListener("pagehide", () => document.getElementById("main").replaceChildren());
  addEventListener("pageshow", (event) => event.persisted && location.reload());
}

tellOwnTime(document.getElementById("main"));
for (const input of document.querySelectorAll("[data-masks]")) addReveal(input, true);
for (const input of document.querySelectorAll("input[type=password]")) {
  if (!input.closest(".secret")) addReveal(input, false);
}
for (const list of document.querySelectorAll("[data-rules]")) followRules(list);
for (const item of document.querySelectorAll("[data-script-only]")) item.hidden = false;
document.querySelector("[data-focus]")?.focus();

// Prevent a second submit. Forms that download a file are exempt, since their page stays open.
for (const form of document.querySelectorAll("form[method=post]:not([data-file])")) {
  let sent = false;
  form.addEventListener("submit", (event) => {
    if (sent) event.preventDefault();
    sent = true;
  });
  addEventListener("pageshow", () => { sent = false; });
}
