// Sends the form of a password change without leaving the page, so that a refusal empties no field. The passwords stay in their fields
// and nowhere else.

const FORM = "form:has(#current):has(#new)";

/**
 * Takes over the errors and the hidden values of the page that the node has answered with.
 * @param {HTMLFormElement} form
 * @param {Document} answer
 */
function showRefusal(form, answer) {
  for (const error of document.querySelectorAll("#problems, .wrong")) error.remove();
  for (const input of form.querySelectorAll("input[name]")) {
    const fresh = answer.querySelector(`${FORM} input[name="${input.getAttribute("name")}"]`);
    for (const name of input.matches("[type=hidden]") ? ["value"] : ["aria-invalid", "aria-describedby"]) {
      const value = fresh?.getAttribute(name);
      if (value) input.setAttribute(name, value);
      else input.removeAttribute(name);
    }
    input.closest(".field")?.append(...answer.querySelectorAll(`[id="${input.id}-wrong"]`));
  }
  form.before(...answer.querySelectorAll("#problems"));
  document.getElementById("problems")?.focus();
}

/** @param {HTMLFormElement} form */
async function send(form) {
  const body = new URLSearchParams([...new FormData(form)].map(([name, value]) => [name, String(value)]));
  const response = await fetch(form.getAttribute("action") ?? "", { method: "POST", body });
  const answer = new DOMParser().parseFromString(await response.text(), "text/html");
  const [main, fresh] = [document, answer].map((page) => page.getElementById("main"));
  if (answer.querySelector(FORM)) {
    showRefusal(form, answer);
  } else if (response.redirected) {
    location.replace(response.url);
  } else {
    // No address leads to the page of a failure, and a balancer's has no main part.
    main?.replaceChildren(...(fresh?.children ?? [answer.body.textContent ?? ""]));
    main?.focus();
  }
  document.title = answer.title;
}

const form = document.querySelector(FORM);
if (form instanceof HTMLFormElement) {
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    if (form.ariaBusy) return;
    form.ariaBusy = "true";
    // The node carries a repeated form out once, and the browser explains a broken connection.
    send(form).catch(() => form.submit()).finally(() => { form.ariaBusy = null; });
  });
}
