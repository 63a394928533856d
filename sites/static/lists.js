// Sorts, filters and pages the long lists of the Admin site, and lets tables fit a phone. Without scripts a list shows
// all its entries, and a wide table scrolls.

const PAGE = 20;
const FILTER_FROM = 11;
// On a phone a longer text goes below its label, where it has the whole width.
const MAX_SHORT_CELL_LENGTH = 60;
const collator = new Intl.Collator("en", { numeric: true });

// Names the column in each cell. On a phone the style sheet then shows each row as a block.
export function labelCells(root) {
  for (const table of root.querySelectorAll(".scroll > table:has(> thead), table.review")) {
    const labels = [...table.tHead.rows[0].cells].map((cell) => cell.textContent);
    for (const cell of table.querySelectorAll("tbody :is(th, td)")) {
      cell.dataset.label = labels[cell.cellIndex] ?? "";
      cell.classList.toggle("long", cell.textContent.length > MAX_SHORT_CELL_LENGTH);
    }
    table.classList.add("stacks");
  }
}

function button(text, press) {
  const made = Object.assign(document.createElement("button"), { type: "button", className: "quiet", textContent: text });
  made.addEventListener("click", press);
  return made;
}

function addList(list) {
  const body = list.tBodies?.[0] ?? list;
  const rows = [...body.children];
  const filter = Object.assign(document.createElement("input"), { type: "search", placeholder: "Filter this list", ariaLabel: "Filter this list" });
  const status = Object.assign(document.createElement("span"), { className: "soft", role: "status" });
  let first = 0;
  const turn = (by) => () => { first += by; show(); };
  const [earlier, later] = [button("Previous", turn(-PAGE)), button("Next", turn(PAGE))];
  const unaccented = (text) => text.normalize("NFKD").replace(/[\u0300-\u036f]|\p{Cf}/gu, "").toUpperCase();
  const textOf = (row) => {
    const typed = [...row.querySelectorAll("input[type=text]")].map((input) => input.value);
    return unaccented(typed.length > 0 ? typed.join(" ") : row.textContent);
  };
  function show() {
    const words = unaccented(filter.value).split(/\s+/);
    const matching = rows.filter((row) => words.every((word) => textOf(row).includes(word)));
    const shown = matching.slice(first, first + PAGE);
    for (const row of rows) row.hidden = !shown.includes(row);
    status.textContent = shown.length > 0 ? `${first + 1} to ${first + shown.length} of ${matching.length}` : "No entry matches.";
    earlier.hidden = later.hidden = matching.length <= PAGE;
    earlier.disabled = first === 0;
    later.disabled = first + PAGE >= matching.length;
  }
  if (rows.length >= FILTER_FROM) {
    const bar = Object.assign(document.createElement("div"), { className: "list-bar" });
    bar.append(filter, status, earlier, later);
    (list.closest(".scroll") ?? list).before(bar);
    filter.addEventListener("input", () => { first = 0; show(); });
    show();
  }
  // A list whose order has a meaning is not sorted.
  const headings = list.dataset.list === "sorted" && rows.length > 1 ? [...list.tHead.rows[0].cells] : [];
  for (const heading of headings) {
    const cell = (row) => row.cells[heading.cellIndex];
    if (rows.some((row) => cell(row).querySelector("a, button"))) continue;
    const key = (row) => cell(row).textContent;
    heading.replaceChildren(button(heading.textContent, () => {
      const sign = heading.ariaSort === "ascending" ? -1 : 1;
      for (const other of headings) other.ariaSort = null;
      heading.ariaSort = sign > 0 ? "ascending" : "descending";
      body.append(...rows.sort((one, other) => sign * collator.compare(key(one), key(other))));
      first = 0;
      show();
    }));
  }
}

labelCells(document);
document.querySelectorAll("[data-list]").forEach(addList);
