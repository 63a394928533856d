"""Finds the crates that are linked into the released programs.

It asks `cargo tree`, since `cargo metadata` would also list what only the tests' features bring.
"""

import re
import subprocess
from pathlib import Path
from typing import NamedTuple

TOP = Path(__file__).resolve().parents[2]
TREE_LINE = re.compile(r"(?P<depth>\d+)(?P<name>\S+) v(?P<version>\S+).*\|(?P<licence>[^|\n]*)\|.*")


class Build(NamedTuple):
    """Programs that one run of cargo builds, and that therefore share their dependencies' features."""

    target: str | None  # None is this host.
    programs: list[str]


class Crate(NamedTuple):
    name: str
    version: str
    licence: str

    @property
    def reference(self) -> str:
        return f"{self.name}@{self.version}"


NODE = Build(None, ["passquorum"])
LINUX = Build(None, ["passquorum-agent", "passquorum-check", "passquorum-linux", "passquorum-pam", "passquorum-window"])
WINDOWS = Build("x86_64-pc-windows-gnu", ["passquorum-agent", "passquorum-filter", "passquorum-provider", "passquorum-windows-client"])
BROWSER = Build("wasm32-unknown-unknown", ["passquorum-rules-browser"])


def read_graph(build: Build) -> dict[Crate, set[Crate]]:
    """Returns each crate with its direct dependencies."""
    command = ["cargo", "tree", "--locked", "--color", "never", "--edges", "normal,no-proc-macro", "--prefix", "depth"]
    command += ["--format", "{p} |{l}|", *(f"--package={program}" for program in build.programs)]
    if build.target:
        command.append(f"--target={build.target}")
    output = subprocess.run(command, cwd=TOP, check=True, stdout=subprocess.PIPE, text=True).stdout
    graph: dict[Crate, set[Crate]] = {}
    path: list[Crate] = []
    for line in TREE_LINE.finditer(output):
        # Old crates write a slash for OR.
        crate = Crate(line["name"], line["version"], re.sub(r" ?/ ?", " OR ", line["licence"]))
        graph.setdefault(crate, set())
        path[int(line["depth"]):] = [crate]
        if len(path) > 1:
            graph[path[-2]].add(crate)
    return graph
