// What the pages of factors need a script for: asking the browser for a passkey, and sending a form again while the user
// approves on another device.

const bytes = (text) => Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));
const text = (buffer) => btoa(String.fromCharCode(...new Uint8Array(buffer))).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");

// Browsers that lack `parseCreationOptionsFromJSON` and `toJSON` are still in use.
async function respond(options, creates) {
  const publicKey = { ...options, challenge: bytes(options.challenge) };
  if (creates) {
    publicKey.user = { ...options.user, id: bytes(options.user.id) };
    publicKey.excludeCredentials = options.excludeCredentials.map((one) => ({ ...one, id: bytes(one.id) }));
  }
  const credential = await (creates ? navigator.credentials.create({ publicKey }) : navigator.credentials.get({ publicKey }));
  const parts = creates ? ["clientDataJSON", "attestationObject"] : ["clientDataJSON", "authenticatorData", "signature"];
  const response = Object.fromEntries(parts.map((part) => [part, text(credential.response[part])]));
  return JSON.stringify({ id: credential.id, response });
}

for (const input of document.querySelectorAll("input[data-passkey]")) {
  const refusal = document.getElementById(`${input.name}-refused`);
  const known = document.getElementById(`${input.name}-known`) ?? refusal;
  const address = document.getElementById(`${input.name}-address`) ?? refusal;
  // It runs before the page's own listener, which keeps a form from being sent twice.
  input.form.addEventListener("submit", async (event) => {
    const trigger = input.form.elements["use-passkey"]?.name ?? "";
    if (input.value || (event.submitter?.name ?? "") !== trigger) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    refusal.hidden = known.hidden = address.hidden = true;
    try {
      input.value = await respond(JSON.parse(input.dataset.passkey), "creates" in input.dataset);
      input.form.requestSubmit(event.submitter);
    } catch (error) {
      ({ InvalidStateError: known, SecurityError: address }[error.name] ?? refusal).hidden = false;
    }
  }, { capture: true });
}

// The authenticator then stops offering the passkeys that the user has removed.
for (const input of document.querySelectorAll("input[name=accepted-passkeys]")) {
  globalThis.PublicKeyCredential?.signalAllAcceptedCredentials?.(JSON.parse(input.value)).catch(() => {});
}

for (const input of document.querySelectorAll("input[data-wait]")) {
  const timer = setTimeout(() => input.form.submit(), input.dataset.wait * 1000);
  // A user who types or presses a button has taken over.
  for (const kind of ["input", "submit"]) input.form.addEventListener(kind, () => clearTimeout(timer));
}
