#!/usr/bin/env -S python3 -B
"""Prints the third-party notices of a package, from the crates in cargo's cache and from notices.toml."""

import argparse
import os
import re
import subprocess
import sys
import tomllib
from dataclasses import dataclass
from pathlib import Path

import crates

HERE = Path(__file__).resolve().parent
# The programs of each package, and the builds that they come from.
PACKAGES: dict[str, list[tuple[crates.Build, list[str]]]] = {
    "passquorum": [(crates.NODE, crates.NODE.programs), (crates.BROWSER, crates.BROWSER.programs)],
    "passquorum-controller": [(crates.LINUX, ["passquorum-agent", "passquorum-check"])],
    "passquorum-client": [(crates.LINUX, ["passquorum-linux", "passquorum-pam", "passquorum-window"])],
    "windows-controller": [(crates.WINDOWS, ["passquorum-agent", "passquorum-filter"])],
    "windows-client": [(crates.WINDOWS, ["passquorum-provider", "passquorum-windows-client"])],
    "admx": [],
}
LICENCE_NAME = re.compile(r"((un)?licen[cs]es?|copying)([-_./]|$)", re.IGNORECASE)
NOTICE_NAME = re.compile(r"(copyright|notices?|authors)([-_.]|$)", re.IGNORECASE)
# A shorter file only refers to a licence. The shortest real one, 0BSD, has about 600 characters.
MIN_LICENCE_LEN = 500
INTRODUCTION = """\
Third-party notices of passquorum

The components of this package come first, then their licence texts and
copyright notices, by number. Where a licence says OR, you may choose. The
source code of each crate is on crates.io, under its name and version.
"""


@dataclass
class Component:
    name: str
    fields: dict[str, str]
    texts: dict[str, str]  # By file name.


def find_linked(package: str) -> set[crates.Crate]:
    linked: set[crates.Crate] = set()
    for build, programs in PACKAGES[package]:
        graph = crates.read_graph(build)
        pending = [crate for crate in graph if crate.name in programs]
        while pending:
            crate = pending.pop()
            linked.add(crate)
            pending += graph.pop(crate, set())
    return linked


def find_source(crate: crates.Crate) -> Path:
    cache = Path(os.environ.get("CARGO_HOME") or Path.home() / ".cargo", "registry/src")
    folders = sorted(cache.glob(f"*/{crate.name}-{crate.version}"))
    if not folders:
        sys.exit(f"notices: {cache} does not hold {crate.name} {crate.version}; run `cargo fetch --locked` without vendored sources")
    return folders[0]


def read_crate_texts(source: Path) -> dict[str, str]:
    """Also searches the subfolders, where bundled code and data have licences of their own."""
    texts = {}
    for folder, _, names in os.walk(source):
        for name in names:
            is_notice = LICENCE_NAME.match(name) or NOTICE_NAME.match(name) or folder.lower().endswith("/licenses")
            if is_notice and not name.endswith(".rs"):
                path = Path(folder, name)
                texts[str(path.relative_to(source))] = path.read_text(encoding="utf-8", errors="replace")
    return dict(sorted(texts.items()))


def read_listed_texts(paths: list[str]) -> dict[str, str]:
    try:
        return {Path(path).name: (HERE / path).read_text(encoding="utf-8") for path in paths}
    except OSError as error:
        sys.exit(f"notices: {error}; install the package that has this file, or correct ops/package/notices.toml")


def describe_crate(crate: crates.Crate, added_paths: list[str]) -> Component:
    source = find_source(crate)
    texts = read_crate_texts(source)
    if not added_paths and not any(LICENCE_NAME.match(path) and len(text) >= MIN_LICENCE_LEN for path, text in texts.items()):
        sys.exit(
            f"notices: {crate.name} {crate.version} ({crate.licence}) has no licence text in {source}; "
            "get the text from its authors, and name it under [missing_texts] in ops/package/notices.toml"
        )
    manifest = tomllib.loads((source / "Cargo.toml").read_text(encoding="utf-8"))["package"]
    fields = {"licence": crate.licence, "authors": ", ".join(manifest.get("authors", [])), "source": manifest.get("repository", "")}
    return Component(f"{crate.name} {crate.version}", fields, read_listed_texts(added_paths) | texts)


def list_components(package: str) -> list[Component]:
    additions = tomllib.loads((HERE / "notices.toml").read_text(encoding="utf-8"))
    linked = find_linked(package)
    contents = {crate.name for crate in linked} | ({"std"} if linked else set())
    components = [Component("passquorum", {"licence": "Apache-2.0"}, read_listed_texts(["../../LICENSE"]))]
    for name, entry in additions["bundled"].items():
        if contents.intersection(entry["part_of"]):
            fields = {key: entry.get(key, "") for key in ("licence", "source", "notice")}
            components.append(Component(name, fields, read_listed_texts(entry["texts"])))
    foreign = [crate for crate in sorted(linked) if not crate.name.startswith("passquorum")]
    return components + [describe_crate(crate, additions["missing_texts"].get(crate.name, [])) for crate in foreign]


def render(components: list[Component]) -> str:
    lines = [INTRODUCTION]
    appendix = []
    numbers: dict[str, int] = {}
    for component in components:
        lines.append(f"Component: {component.name}")
        lines += [f"  {key.title()}: " + "\n    ".join(value.splitlines()) for key, value in component.fields.items() if value]
        for name, text in component.texts.items():
            # Hundreds of copies of a text differ only in white space.
            words = " ".join(text.split())
            if words not in numbers:
                numbers[words] = len(numbers) + 1
                appendix.append(f" Text {numbers[words]} ".center(78, "=") + f"\n\n{text.rstrip()}\n")
            lines.append(f"  Text {numbers[words]}: {name}")
        lines.append("")
    return "\n".join(lines + appendix)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("package", choices=PACKAGES)
    try:
        components = list_components(parser.parse_args().package)
    except (OSError, subprocess.CalledProcessError) as error:
        sys.exit(f"notices: cannot read the crates: {error}; package as the user who built the programs, with cargo in PATH")
    sys.stdout.buffer.write(render(components).encode())


main()
