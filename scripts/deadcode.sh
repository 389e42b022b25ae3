#!/usr/bin/env bash
# Fails if a function cannot be reached from any program. Four groups are exempt:
# code for other packages' tests, exported names, files
# that only serve such names, and the painter and window placing, which only Windows builds call.
set -euo pipefail
cd "$(dirname "$0")/.."

for_tests='^([^:]*/)?(markettest|storetest|replicatest|uitest|pdftest|simnet|memnet|expect|largesystem|smallscheme)/|func: (InlineWork|LogOf)$'
exported='^(app|assets|marketplace|sync)/.* func: [A-Z]\w*(\.[A-Z]\w*)?$'
behind_exported='^app/(look/pairs|xwidget/(board|boardcard|donut|linechart|qrcode|stepper))\.go:'

found=$(go tool deadcode ./...)
if grep -Ev -e "$for_tests" -e "$exported" -e "$behind_exported" -e '^internal/painter/' -e '^app/screen.go.* func: within$' -e '^$' <<<"$found"; then
  printf 'No program reaches these functions. Remove them, or move them to a test.\n' >&2
  exit 1
fi
