// Ticks the rules for a new password while the user types. The module rules.wasm is the code that the nodes and the
// domain controllers run. Without it the list stays as it is, and the node checks the password when the form is sent.

let loading;
const load = () => (loading ??= WebAssembly.instantiateStreaming(fetch(new URL("rules.wasm?v=1644e63105ce45ec", import.meta.url))));
// On a slow network the module must not compete with what the form needs.
addEventListener("load", load);

// Whether a password meets the requirements of one line, which are JSON.
export async function meets(requirements, password) {
  const { memory, input, judge } = (await load()).instance.exports;
  const bytes = new TextEncoder().encode(`${requirements}\n${password}`);
  const at = input(bytes.length);
  new Uint8Array(memory.buffer, at, bytes.length).set(bytes);
  bytes.fill(0);
  return judge() === 1;
}

for (const list of document.querySelectorAll("[data-rules]")) {
  const input = document.getElementById(list.dataset.rules);
  const confirm = document.getElementById(list.dataset.confirm);
  const update = async () => {
    const typed = input.value;
    list.querySelector("[data-same]").classList.toggle("met", typed !== "" && confirm.value === typed);
    for (const line of list.querySelectorAll("[data-requires]")) {
      const isMet = typed !== "" && (await meets(line.dataset.requires, typed));
      if (typed === input.value) line.classList.toggle("met", isMet);
    }
  };
  input.addEventListener("input", update);
  confirm.addEventListener("input", update);
  update();
}
