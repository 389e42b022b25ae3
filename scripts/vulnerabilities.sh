#!/usr/bin/env bash
# Scans Go and the dependencies. Exit code 3 means vulnerabilities, and any other failure that the scan could not run.
# GOVULNDB can name a copy of the database, such as file:///srv/vulndb.
set -euo pipefail
cd "$(dirname "$0")/.."

GOBIN=$PWD/.bin go install golang.org/x/vuln/cmd/govulncheck@v1.10.0 # go run would hide its exit code
# shellcheck source=scripts/flags.sh
. scripts/flags.sh # the scan compiles all the C, which the tests can then reuse
# It asks for the language version with modules off, and Go then ignores GOTOOLCHAIN.
PATH=$(go env GOROOT)/bin:$PATH .bin/govulncheck ${GOVULNDB:+-db "$GOVULNDB"} ./...
