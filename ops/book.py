#!/usr/bin/env python3
"""Builds the pages that docs/README.md lists into a book with search, and checks its links and anchors.

Unless the pinned mdBook is in PATH, the first run installs it into target/mdbook: with micromamba, or else with cargo install.
"""

import argparse
import fcntl
import os
import re
import shutil
import subprocess
import sys
import tempfile
from html import unescape
from pathlib import Path
from urllib.parse import unquote, urlsplit

MDBOOK_VERSION = "0.5.2"
ROOT = Path(__file__).resolve().parent.parent
CONTENTS = Path("docs/README.md")
# mdBook copies the first page to index.html without adjusting its links, so it must be a top-level one.
FRONT_PAGE = Path("README.md")


def find_mdbook() -> str:
    prefix = ROOT / "target/mdbook"
    installed = str(prefix / "bin/mdbook")
    # Packages may be built at the same time.
    with open(__file__) as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        for program in filter(shutil.which, [installed, "mdbook"]):
            if subprocess.check_output([program, "--version"], text=True).strip() == f"mdbook v{MDBOOK_VERSION}":
                return program
        for command in [
            f"micromamba create --yes --quiet --override-channels --channel conda-forge mdbook={MDBOOK_VERSION} --prefix",
            f"cargo install mdbook --version {MDBOOK_VERSION} --locked --debug --no-default-features --features search --root",
        ]:
            words = [*command.split(), str(prefix)]
            shutil.rmtree(prefix, ignore_errors=True)
            environment = os.environ | {"RUSTC_WORKSPACE_WRAPPER": ""}
            if shutil.which(words[0]) and subprocess.call(words, cwd=ROOT, env=environment, stdout=sys.stderr) == 0:
                return installed
    sys.exit(f"book: neither micromamba nor cargo could install mdBook {MDBOOK_VERSION}; put that version into PATH")


def read_page(page: Path) -> str:
    return (ROOT / page).read_text(encoding="utf-8")


def find_linked_files(page: Path, text: str) -> list[Path]:
    prose = "".join(text.split("```")[::2])
    files = [Path(os.path.normpath(page.parent / link)) for link in re.findall(r"\]\(([^)#:]+)[)#]", prose)]
    for file in files:
        if ".." in file.parts or file.is_absolute() or not (ROOT / file).is_file():
            sys.exit(f"book: {page} links to {file}, which is no file of the project; correct the link")
    return files


def write_sources(folder: Path) -> None:
    """Files keep their paths, so the links between them need no change."""
    pages = [FRONT_PAGE, CONTENTS]
    summary = [f"[Introduction]({FRONT_PAGE})", f"[Contents]({CONTENTS})"]
    for part in read_page(CONTENTS).split("\n## ")[1:]:
        summary.append(f"\n# {part.splitlines()[0]}\n")
        for item in re.finditer(r"^( *- \[.*?\])\(.*?\)", part, re.MULTILINE):
            [page] = find_linked_files(CONTENTS, item[0])
            if page not in pages:
                pages.append(page)
                summary.append(f"{item[1]}({page})")
    for page in pages:
        for file in [page, *find_linked_files(page, read_page(page))]:
            (folder / file).parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(ROOT / file, folder / file)
    (folder / "SUMMARY.md").write_text("\n".join(summary), encoding="utf-8")


def find_dead_links(book: Path) -> list[str]:
    pages = {path: path.read_text(encoding="utf-8") for path in sorted(book.rglob("*.html"))}
    dead = []
    for path, html in pages.items():
        for link in re.findall(r'<\w[^<>]* (?:href|src)="([^"]*)"', html):
            url = urlsplit(unquote(unescape(link)))
            target = (path.parent / url.path).resolve() if url.path else path
            has_anchor = not url.fragment or f' id="{url.fragment}"' in pages.get(target, "")
            if not url.scheme and not (target.is_file() and has_anchor):
                dead.append(f"{path.relative_to(book).with_suffix('.md')}: {link}")
    return dead


def build(work: Path) -> Path:
    shutil.copytree(ROOT / "ops/book", work, copy_function=shutil.copyfile)
    write_sources(work / "src")
    environment = os.environ | {"MDBOOK_LOG": "warn"}
    result = subprocess.run([find_mdbook(), "build", work], env=environment, stderr=subprocess.PIPE, text=True, check=False)
    # mdBook only warns of text that it takes for an HTML tag and hides.
    if result.returncode != 0 or result.stderr:
        sys.exit(f"{result.stderr}book: correct what mdBook reports above")
    if dead := find_dead_links(work / "book"):
        sys.exit("\n".join([f"book: these links lead nowhere; correct them, or list their pages in {CONTENTS}:", *dead]))
    return work / "book"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", nargs="?", type=Path, help="a new folder for the book (default: target/book, which is replaced)")
    folder = parser.parse_args().folder
    if folder is None:
        folder = ROOT / "target/book"
        shutil.rmtree(folder, ignore_errors=True)
    if folder.exists():
        sys.exit(f"book: {folder} exists; remove it, or name a new folder")
    os.umask(0o022)
    try:
        with tempfile.TemporaryDirectory() as work:
            shutil.copytree(build(Path(work).resolve() / "manual"), folder)
    except OSError as error:
        sys.exit(f"book: cannot build {folder}: {error}")
    print(folder / "index.html")


main()
