#!/usr/bin/env bash
# Fails if a program written against the last release would no longer compile.
# Listing the release's names compiles all of it, so clones share that list.
set -euo pipefail
cd "$(dirname "$0")/.."

release=166fa3c7

if ! git cat-file -e "$release^{commit}" 2>/dev/null; then
  echo "Exported names were NOT checked: this copy has no Git history back to $release. Use a full clone." >&2
  [ -z "${CI:-}" ] || exit 1
  exit 0
fi
module=$(go list -m)
tool=$(scripts/tools.sh apidiff)
released=${XDG_CACHE_HOME:-$HOME/.cache}/settle-build/${tool##*/}-$release.api
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir -p "$(dirname "$released")"

if [ ! -s "$released" ]; then
  git archive "$release" | tar -x -C "$work"
  (cd "$work" && "$tool" -m -w released.api "$module")
  mv "$work/released.api" "$released"
fi

# These constants may change their value, but not their name or type: the version, and sentences that people read.
may_change='Version|CoverNote|UsedBefore|StepFreeCaution|AllWithheld|SuppressionNote|HelpSuppressed|HiddenText|ListingShown|NextSteps|DraftAdvice|MailDomainsAdvice'
broken=$("$tool" -m -incompatible "$released" "$module")
# No other program can name an internal package, so a type that has only moved into internal/feature is the same to it.
broken=$(sed -E 's|/internal/feature/|/internal/|g; /: changed from (.*) to \1$/d' <<<"$broken")
if grep '^- ' <<<"$broken" | grep -Evw "($may_change): value changed"; then
  echo "These changes break programs written against $release. Keep the old names and add new ones." >&2
  exit 1
fi
