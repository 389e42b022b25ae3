#!/usr/bin/env bash
# Builds the desktop and settlectl for 64-bit Windows into bin/windows. The desktop needs no OpenGL: see fyne.sh.
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=scripts/version.sh
. scripts/version.sh

scripts/deps.sh windows
work=.bin/windows
mkdir -p bin/windows "$work"
modfile=$(scripts/fyne.sh)
convert assets/icon.png -define icon:auto-resize=256,64,48,32,24,16 bin/windows/settle.ico
sed "s/@VERSION@/$version/" packaging/windows/settle.manifest >"$work/settle.manifest"

# check_imports FILE fails if the program needs a DLL that some PCs lack, such as OpenGL or the compiler's own.
check_imports() {
  local imports others
  imports=$(x86_64-w64-mingw32-objdump -p "$1" | awk '/DLL Name:/ { print tolower($3) }')
  others=$(grep -vxE '(advapi32|gdi32|kernel32|msvcrt|shell32|user32)\.dll' <<<"$imports" || true)
  if [ -z "$imports" ] || [ -n "$others" ]; then
    printf '%s may not start on every Windows PC. It needs: %s\n' "$1" "${others:-(its imports could not be read)}" >&2
    exit 1
  fi
}

# build PROGRAM PACKAGE DESCRIPTION LINKER-FLAGS
build() {
  sed -e "s/@VERSION@/$version/; s/@COMMAS@/${version//./,}/; s/@PROGRAM@/$1/; s/@DESCRIPTION@/$3/" \
    packaging/windows/settle.rc >"$work/$1.rc"
  x86_64-w64-mingw32-windres -I bin/windows -I "$work" "$work/$1.rc" -O coff -o "$work/$1.o"
  rm -f "bin/windows/$1.exe" # Go would not notice that only the resources have changed
  GOOS=windows GOARCH=amd64 CGO_ENABLED=1 CC=x86_64-w64-mingw32-gcc \
    go build -modfile "$modfile" -trimpath -tags "$tags" \
    -ldflags "-s -w $stamp -linkmode=external -extldflags=$work/$1.o $4" -o "bin/windows/$1.exe" "$2"
  check_imports "bin/windows/$1.exe"
}

printf 'Building for Windows (several minutes the first time).\n' >&2
build settlectl ./app/settlectl 'Settle command line' ''
build settle . Settle -H=windowsgui
printf 'Built bin/windows/settle.exe and bin/windows/settlectl.exe.\n' >&2
