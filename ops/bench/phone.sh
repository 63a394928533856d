#!/usr/bin/env bash
# The bytes that Chromium receives for the page for a new password, with their headers: at a first visit, and at a second.
#
#   ops/bench/phone.sh [--quick] [--markdown]
#
# `usable` counts what was requested before the page's load event. `all` adds what follows, until a typed password has its ticks and
# its strength. The second visit is more than five minutes later, when files without a hash have expired; with --quick it follows at once.
# shellcheck source=ops/bench/common.sh
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
readonly chromium=/usr/lib/chromium/chromium-headless-shell
need node openssl "$chromium"
pause=${quick:+0}; pause=${pause:-301}

start_realm 1
site=$(endpoint 1)
# Chromium caches nothing from a site whose certificate it only tolerates, so it is told to trust this key.
key=$(openssl s_client -connect "${site#https://}" </dev/null 2>/dev/null | openssl x509 -pubkey -noout |
  openssl pkey -pubin -outform der | openssl dgst -sha256 -binary | base64)
node ops/bench/phone.mjs "$site" "$(demo '.accounts[0].user')" "$(demo '.accounts[0].password')" "$pause" \
  "$chromium" --user-data-dir="$work/chromium" --ignore-certificate-errors-spki-list="$key" | row
print_markdown
