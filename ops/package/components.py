#!/usr/bin/env -S python3 -B
"""Prints the CycloneDX list of the crates that are linked into the released programs.

    ops/package/components.py > passquorum.cdx.json
"""

import json
import sys
import tomllib

import crates


def main() -> None:
    locked = tomllib.loads((crates.TOP / "Cargo.lock").read_text(encoding="utf-8"))["package"]
    checksums = {(crate["name"], crate["version"]): crate.get("checksum") for crate in locked}
    version = next(crate["version"] for crate in locked if crate["name"] == "passquorum")
    components: dict[str, dict[str, object]] = {}
    uses: dict[str, set[str]] = {"release": set()}
    for build in (crates.NODE, crates.LINUX, crates.WINDOWS, crates.BROWSER):
        for crate, dependencies in crates.read_graph(build).items():
            uses.setdefault(crate.reference, set()).update(dependency.reference for dependency in dependencies)
            component = components.setdefault(crate.reference, {
                "bom-ref": crate.reference,
                "type": "library",
                "name": crate.name,
                "version": crate.version,
                "licenses": [{"expression": crate.licence}],
            })
            if crate.name in build.programs:
                component["type"] = "application"
                uses["release"].add(crate.reference)
            # Our own crates are in no registry.
            if checksum := checksums[crate.name, crate.version]:
                component["purl"] = "pkg:cargo/" + crate.reference.replace("+", "%2B")
                component["hashes"] = [{"alg": "SHA-256", "content": checksum}]
    json.dump({
        "bomFormat": "CycloneDX",
        "specVersion": "1.5",
        "version": 1,
        "metadata": {"component": {"bom-ref": "release", "type": "application", "name": "passquorum", "version": version}},
        "components": [components[reference] for reference in sorted(components)],
        "dependencies": [{"ref": reference, "dependsOn": sorted(used)} for reference, used in sorted(uses.items())],
    }, sys.stdout, indent=1)
    print()


main()
