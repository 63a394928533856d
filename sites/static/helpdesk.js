// Keeps the ticket number and the request for approval that an operator has entered, for as long as the tab stays with one user. The
// ticket number goes with each action, so it needs no saving. On a phone it also brings the next step into view.

const KEY = "helpdesk";
const user = document.querySelector("main.user-page")?.getAttribute("data-address");

/** @type {Record<string, string>} */
const stored = JSON.parse(sessionStorage.getItem(KEY) ?? "{}");
const kept = user && stored.user === user ? stored : { user: user ?? "" };
const save = () => sessionStorage.setItem(KEY, JSON.stringify(kept));
save();

for (const input of document.querySelectorAll("#ticket, #reason, .approval-tasks input")) {
  if (!(input instanceof HTMLInputElement)) continue;
  const isBox = input.type === "checkbox";
  const key = isBox ? `${input.name}=${input.value}` : input.id;
  if (!isBox) input.value ||= kept[key] ?? "";
  else if (key in kept) input.checked = kept[key] === "on";
  input.addEventListener("input", () => {
    kept[key] = isBox && !input.checked ? "" : isBox ? "on" : input.value;
    save();
  });
  // The next request begins with what the page proposes.
  if (input.closest(".approval-tasks")) input.form?.addEventListener("submit", () => delete kept[key] && save());
}

const ticket = document.getElementById("ticket");
if (ticket instanceof HTMLInputElement) {
  ticket.form?.addEventListener("submit", (event) => event.preventDefault());
  document.addEventListener("formdata", ({ formData }) => formData.has("guid") && formData.set("ticket", ticket.value));
}

// On a phone the facts about the user fill the first screen. What is shown only once comes before the next step.
const next = ["[data-focus]", ".work .card:has(code.passcode)", "details[name=way][open] input[type=text]", ".work details[name][open] .actions"];
if (matchMedia("(max-width: 34rem)").matches) {
  history.scrollRestoration = "manual";
  next.map((css) => document.querySelector(css)).find(Boolean)?.scrollIntoView({ block: "nearest" });
}
