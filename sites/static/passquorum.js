// Conveniences for pages that also work without scripts: reveal typed secrets, show local times, prevent a second
// submit. Input leaves the page only through the form.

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

// Some forms are answered with a page, since no redirect may carry what it shows, such as a passcode. Such a page names
// the address that reload and Back load instead of sending the form again.
if (words.address) {
  history.replaceState(null, "", words.address);
  // Browsers may keep the page itself for Back, with its secrets and a state that is over.
  addEventListener("pagehide", () => document.getElementById("main").replaceChildren());
  addEventListener("pageshow", (event) => event.persisted && location.reload());
}

for (const input of document.querySelectorAll("[data-masks]")) addReveal(input, true);
for (const input of document.querySelectorAll("input[type=password]")) {
  if (!input.closest(".secret")) addReveal(input, false);
}
for (const item of document.querySelectorAll("[data-script-only]")) item.hidden = false;
// A page that asks for one thing begins in its field, unless there is something to read or scan first.
const fields = document.querySelectorAll("main.narrow :is(input:not([type=hidden], [hidden]), select, textarea, .shown, [data-challenge])");
if (fields.length === 1 && fields[0].matches(":read-write:not([type=hidden])")) fields[0].focus();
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

// Warns two minutes before a task times out. Asking for more time keeps what the user has typed.
function watchTimeLeft(warning) {
  const due = Date.now() + (warning.dataset.minutes - 2) * 60000;
  // A phone suspends timers while the user is in another app.
  const timer = setInterval(() => { warning.hidden = Date.now() < due; }, 1000);
  warning.querySelector("button")?.addEventListener("click", async () => {
    const form = document.querySelector("main form");
    const body = new URLSearchParams({ csrf: form.querySelector("[name=csrf]").value, step: "extend" });
    const response = await fetch(form.getAttribute("action"), { method: "POST", body });
    const renewed = new DOMParser().parseFromString(await response.text(), "text/html").getElementById(warning.id);
    if (renewed) {
      clearInterval(timer);
      warning.replaceWith(renewed);
      watchTimeLeft(renewed);
    } else if (response.status < 500) {
      location.reload();
    }
  });
}
for (const warning of document.querySelectorAll("#time-left")) watchTimeLeft(warning);

// All steps have one address, so Back to the choice of methods would show the chosen method again.
if (document.querySelector("main.narrow [name=method]:not([type=hidden])")) {
  history.replaceState("choice", "");
} else if (history.state === "choice" && performance.getEntriesByType("navigation")[0]?.toJSON().type === "back_forward") {
  document.querySelector("button[name=other]")?.click();
}
