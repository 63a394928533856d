// Moves the code of the link "This was not me" from the URL's fragment into the form. Without scripts the user pastes the link.

const input = document.getElementById("link");
if (input instanceof HTMLInputElement && /^#[\w-]{32,}$/.test(location.hash)) {
  input.type = "hidden";
  input.value = location.hash;
  input.parentElement?.replaceWith(input);
}
