#!/usr/bin/env bash
# Prints the inputs of a slow suite that differ from a revision, committed or not. `ops/test.sh --since` skips a suite without any.
#
#   ops/changed-inputs.sh REV windows|laptop|login-screen|planted-bugs
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."

# Prints the folders of these packages, and of the crates of this workspace that they or their tests depend on.
crates() {
    cargo tree --locked --target all --prefix none "${@/#/--package=}" | sed -n "s|.*($PWD/\([^)]*\)).*|\1|p" | sort --unique
}

case $#:${2:-} in
    2:windows)
        own=$(crates passquorum-{filter,agent,provider,windows-client})
        scripts=(ops/windows.sh ops/windows ops/package ops/cross.sh ops/admx ops/rig)
        ;;
    2:laptop)
        # The crate `tests` also holds all other system tests, of which only the rig is used.
        own=$(crates passquorum-{linux,pam} | sed 's|^tests$|tests/src|')
        scripts=(ops/package ops/rig)
        ;;
    2:login-screen)
        own=$(crates passquorum-{window,linux})
        own=$(grep --invert-match --line-regexp tests <<<"$own")
        scripts=(ops/greeter ops/package ops/rig)
        ;;
    2:planted-bugs)
        # They test the simulation, not the product. Their inputs are the simulation and the files in which a bug is planted.
        own=$(git grep --files-with-matches --fixed-strings -e 'planted::' -e 'feature = "planted"' -- '*.rs')
        scripts=(simulation)
        ;;
    *)
        echo "usage: ops/changed-inputs.sh REV windows|laptop|login-screen|planted-bugs" >&2
        exit 64
        ;;
esac

mapfile -t inputs <<<"$own"
inputs+=("${scripts[@]}" Cargo.lock Cargo.toml .cargo ops/test.sh ops/changed-inputs.sh)
git diff --name-only --no-renames "$1" -- "${inputs[@]}"
git ls-files --others --exclude-standard -- "${inputs[@]}"
