#!/usr/bin/env bash
# Builds every package into dist, with checksums, licences and bills of materials. sign.sh explains how to sign them.
set -euo pipefail
cd "$(dirname "$0")/.."

scripts/deps.sh window windows package data
scripts/sign.sh # reports a wrong certificate or password before the long build

# Go's library is built into the programs. Naming this patch in go.mod would stop every offline build.
# Use the newest patch of the series in go.mod.
export GOTOOLCHAIN=${PACKAGES_GO:-go1.26.12}
go version || {
  echo "Could not get $GOTOOLCHAIN. Check your connection, or set PACKAGES_GO=local to use the installed Go." >&2
  exit 1
}
scan=0
scripts/vulnerabilities.sh || scan=$?
if [ "$scan" -eq 3 ]; then
  echo 'No packages were built. Update the modules listed above, or set PACKAGES_GO to a Go version with the fixes.' >&2
  exit 1
fi

scripts/test.sh quick # with this Go, which may not be the one that is installed

rm -rf dist
scripts/windows.sh
scripts/installers.sh dist
GOFLAGS="$(go env GOFLAGS) -trimpath" scripts/debs.sh dist
scripts/licences.sh >dist/LICENCES.txt
for program in settle settlectl; do
  scripts/sbom.sh "bin/windows/$program.exe" >"dist/$program-windows.cdx.json"
  scripts/sbom.sh "bin/install/$program" >"dist/$program-linux.cdx.json"
done
(cd dist && sha256sum -- *.msi *.exe *.deb *.cdx.json LICENCES.txt >SHA256SUMS)
scripts/sign.sh dist/SHA256SUMS
[ -n "${SIGN_CERT:-}" ] || printf 'The packages are not signed. To sign them, set SIGN_CERT.\n' >&2
ls -l dist
[ "$scan" -eq 0 ] || echo 'NOT SCANNED: the vulnerability scan could not run. Fix its error above and build again before publishing.' >&2
