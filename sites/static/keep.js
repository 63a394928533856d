// Copies, downloads or prints what a page shows only once, such as recovery codes.

/** @type {Record<string, (text: string, button: HTMLButtonElement) => unknown>} */
const actions = {
  async copy(text, button) {
    await navigator.clipboard.writeText(text);
    button.textContent = button.dataset.done ?? "";
  },
  download(text) {
    const link = document.createElement("a");
    link.href = URL.createObjectURL(new Blob([`${text}\n`], { type: "text/plain" }));
    link.download = `recovery-codes-${location.hostname}.txt`;
    link.click();
  },
  print: () => window.print(),
};

for (const bar of document.querySelectorAll("[data-keeps]")) {
  const text = document.getElementById(bar.getAttribute("data-keeps") ?? "")?.textContent ?? "";
  for (const button of bar.querySelectorAll("button")) {
    button.addEventListener("click", () => actions[button.value](text, button));
  }
}
