// Refreshes a part of a page with a fragment from the server, unless the keyboard focus is inside that part.
// Without scripts the cluster page reloads itself.

import { labelCells } from "./lists.js?v=d8122137dc4165da";

const PAUSE = 2000;
const shown = new Map();

async function refresh(region) {
  try {
    const answer = await fetch(region.dataset.refresh, { headers: { accept: "text/html" } });
    if (answer.redirected) {
      location.reload();
      return;
    }
    const html = await answer.text();
    // Replacing an unchanged part would clear a selection in it.
    if (answer.ok && html !== shown.get(region) && !region.contains(document.activeElement)) {
      shown.set(region, html);
      const fresh = new DOMParser().parseFromString(html, "text/html");
      region.replaceChildren(...fresh.body.children);
      labelCells(region);
    }
    region.classList.toggle("stale", !answer.ok);
  } catch {
    region.classList.add("stale");
  }
  setTimeout(refresh, PAUSE, region);
}

for (const region of document.querySelectorAll("[data-refresh]")) setTimeout(refresh, PAUSE, region);
