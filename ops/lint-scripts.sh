#!/usr/bin/env bash
# Runs ESLint, Ruff and ShellCheck on the JavaScript, Python and shell files, committed or not, and tsc and mypy on those that are
# no test. A test is a file below a folder named `tests`. The files of ops/lint/exempt.txt are skipped. ansible-lint checks ops/ansible.
#
# It needs no root, but Node.js 26 and packages of ops/rig/install.sh. The first run installs the versions that ops/lint pins into target/lint.
# actionlint checks the GitHub workflows. Debian has no package of it: without micromamba it is left out, and the output says so.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
readonly config=ops/lint tools=target/lint actionlint_version=1.7.12

if (($# != 0)); then
    echo "usage: ops/lint-scripts.sh" >&2
    exit 64
fi
for program in git jq python3 shellcheck; do
    if ! command -v "$program" >/dev/null; then
        echo "ops/lint-scripts.sh: $program is not installed; run ops/rig/install.sh as root" >&2
        exit 1
    fi
done
if ! command -v npm >/dev/null; then
    echo "ops/lint-scripts.sh: Node.js is not installed; install Node.js 26 with npm" >&2
    exit 1
fi

pins=$(cat "$config"/{package.json,package-lock.json,requirements.txt} | sha256sum)
if [[ $(cat "$tools/installed" 2>/dev/null) != "$pins" ]]; then
    echo "scripts: installing the checkers into $tools"
    rm -rf "$tools"
    mkdir -p "$tools"
    cp "$config"/{package.json,package-lock.json} "$tools"
    (cd "$tools" && npm ci --engine-strict --ignore-scripts --no-audit --no-fund --no-update-notifier --loglevel error >/dev/null)
    python3 -m venv "$tools/python"
    "$tools/python/bin/pip" install --quiet --disable-pip-version-check --no-compile --no-deps --only-binary :all: \
        --requirement "$config/requirements.txt"
    echo "$pins" >"$tools/installed"
fi

actionlint=$tools/actionlint-$actionlint_version
if [[ ! -x $actionlint/bin/actionlint ]] && command -v micromamba >/dev/null; then
    rm -rf "$actionlint"
    micromamba create --yes --quiet --prefix "$PWD/$actionlint" --override-channels --channel conda-forge "actionlint=$actionlint_version"
fi

failed=()
declare -A exempt
while read -r file; do
    exempt[$file]=yes
    if [[ ! -f $file ]]; then
        echo "ops/lint-scripts.sh: $file is gone; in $config/exempt.txt, write its new path or remove its line" >&2
        failed=("$config/exempt.txt")
    fi
done < <(grep '^[^#]' "$config/exempt.txt")

# Left out are the code of others and data.
git ls-files -z --cached --others --exclude-standard --deduplicate -- \
    ':!sites/static/zxcvbn-ts' ':!tests/vendor' ':!tests/fuzz/corpus' ':!tests/golden/*/*' >"$tools/files"
javascript=() python=() shell=() typed_browser=() typed_node=() typed_python=()
while IFS= read -r -d '' file; do
    if [[ ! -f $file || -n ${exempt[$file]:-} ]]; then continue; fi
    kind=${file##*/}
    if [[ $kind != ?*.* ]]; then
        kind=$(sed --quiet --regexp-extended '1s/^#!.*\b(node|python|sh|bash|dash)[0-9.]*( .*)?$/\1/p; q' "$file")
    fi
    case $kind in
        node)
            echo "ops/lint-scripts.sh: tsc reads no file without an ending; rename $file to $file.mjs or $file.cjs" >&2
            failed+=("$file")
            ;;
        *.js | *.mjs | *.cjs)
            javascript+=("$file")
            case /$file in
                */tests/*) ;;
                /sites/static/*) typed_browser+=("$file") ;;
                *) typed_node+=("$file") ;;
            esac
            ;;
        *.py | python)
            python+=("$file")
            if [[ /$file != */tests/* ]]; then typed_python+=("$file"); fi
            ;;
        *.sh | *.bash | sh | bash | dash) shell+=("$file") ;;
    esac
done <"$tools/files"

run_eslint() {
    NODE_PATH=$PWD/$tools/node_modules "$tools/node_modules/.bin/eslint" --config "$config/eslint.config.cjs" --max-warnings 0 "$@"
}

run_ruff() { "$tools/python/bin/ruff" check --isolated --no-cache --quiet --target-version py311 "$@"; }

run_shellcheck() { shellcheck --norc --external-sources --source-path SCRIPTDIR "$@"; }

# run_tsc browser|node FILE...
run_tsc() {
    local report
    jq --null-input --arg base "$PWD/$config/tsconfig.$1.json" \
        '{extends: $base, files: $ARGS.positional | map("../../" + .)}' --args "${@:2}" >"$tools/tsconfig.json" || return
    if report=$("$tools/node_modules/.bin/tsc" --project "$tools" --checkJs --noEmit --strict --skipLibCheck --pretty false); then
        return 0
    fi
    # tsc cannot be kept from reporting on imported files, so that is dropped here. A failure without a report stays one.
    [[ -n $report ]] && awk -F '(' '
        NR == FNR { given[$0]; next }
        /^[^ ]/ { imported = $1 ~ /\.[cm]?js$/ && !($1 in given) }
        !imported { print; found = 1 }
        END { exit found }' <(printf '%s\n' "${@:2}") - <<<"$report"
}
run_tsc_browser() { run_tsc browser "$@"; }
run_tsc_node() { run_tsc node "$@"; }

# One file at a time, since mypy refuses two scripts of one name. Calls into exempt files are allowed, as these get no types.
run_mypy() {
    printf '%s\0' "$@" | xargs --null --max-args 1 "$tools/python/bin/python" -m mypy --config-file= --cache-dir "$tools/mypy" \
        --python-version 3.11 --strict --allow-untyped-calls --follow-imports silent --no-error-summary
}

# Ansible refuses streams that do not block, hence the pipe.
run_ansible_lint() (
    export PATH=$PWD/$tools/python/bin:$PATH ANSIBLE_HOME=$PWD/$tools/ansible ANSIBLE_INVENTORY=inventory.example.yml
    cd ops/ansible && ansible-lint --offline --nocolor --strict --profile production -q "$@" </dev/null 2>&1 | cat
)

# check NAME FUNCTION FILE...
check() {
    echo "scripts: $1, files: $(($# - 2))"
    if (($# > 2)); then "${@:2}" || failed+=("$1"); fi
}
check ESLint run_eslint "${javascript[@]}"
check Ruff run_ruff "${python[@]}"
check ShellCheck run_shellcheck "${shell[@]}"
check 'tsc for browsers' run_tsc_browser "${typed_browser[@]}"
check 'tsc for Node.js' run_tsc_node "${typed_node[@]}"
check mypy run_mypy "${typed_python[@]}"
check ansible-lint run_ansible_lint realm.yml inventory.example.yml roles/passquorum
if [[ -x $actionlint/bin/actionlint ]]; then
    check actionlint "$actionlint/bin/actionlint" .github/workflows/*
else
    echo "scripts: actionlint is LEFT OUT; install micromamba to check .github/workflows" >&2
fi

if ((${#failed[@]} > 0)); then
    printf -v names '%s, ' "${failed[@]}"
    echo "ops/lint-scripts.sh: FAILED in: ${names%, }; fix what is reported above" >&2
    exit 1
fi
