#!/usr/bin/env bash
# Builds and installs both programs, or removes them. It never touches anyone's data.
#
#   scripts/install.sh install|uninstall PREFIX [DESTDIR]
set -euo pipefail
action=$1 prefix=${2/#\~/$HOME}
[[ $prefix == /* ]] || prefix=$PWD/$prefix
root=${3:-}$prefix
cd "$(dirname "$0")/.."
# shellcheck source=scripts/version.sh
. scripts/version.sh

say() { printf '%s\n' "$*" >&2; }

# files COMMAND runs COMMAND MODE PATH SOURCE… for every file. SOURCE is a command that prints it.
files() {
  "$1" 755 bin/settle cat bin/install/settle
  "$1" 755 bin/settlectl cat bin/install/settlectl
  "$1" 644 share/applications/settle.desktop with_path packaging/linux/settle.desktop 'Exec=settle' settle
  "$1" 644 share/mime/packages/settle.xml cat packaging/linux/settle.xml
  "$1" 644 share/icons/hicolor/512x512/apps/settle.png cat assets/icon.png
  "$1" 644 share/icons/hicolor/scalable/apps/settle.svg cat assets/icon.svg
  "$1" 644 share/man/man1/settle.1 cat packaging/linux/settle.1
  "$1" 644 share/man/man1/settlectl.1 bin/install/settlectl man
  "$1" 644 share/bash-completion/completions/settlectl bin/install/settlectl completion bash
  "$1" 644 share/zsh/site-functions/_settlectl bin/install/settlectl completion zsh
  "$1" 644 share/fish/vendor_completions.d/settlectl.fish bin/install/settlectl completion fish
  "$1" 644 lib/systemd/system/settle-node.service with_path packaging/settle-node.service 'ExecStart=/usr/local/bin/settlectl' settlectl
  "$1" 644 share/doc/settle/LICENCES.txt scripts/licences.sh
}

# with_path FILE KEY=COMMAND PROGRAM prints FILE with the installed program in place of COMMAND.
with_path() {
  local text path=$prefix/bin/$3
  [[ $path != *[^[:alnum:]/._-]* ]] || path=\"$path\"
  text=$(<"$1")
  printf '%s\n' "${text/"$2"/"${2%%=*}=$path"}"
}

# put renames the file into place, which is safe while the old program is running.
put() {
  mkdir -p "$(dirname "$root/$2")"
  "${@:3}" >"$root/$2.new"
  chmod "$1" "$root/$2.new"
  mv -f "$root/$2.new" "$root/$2"
}

remove() { rm -f "$root/$2"; }

umask 022
if ! mkdir -p "$root/bin" 2>/dev/null || [ ! -w "$root/bin" ]; then
  say "You do not have permission to write to $root. Use sudo, or choose your own folder, for example: make $action PREFIX=~/.local"
  exit 1
fi
if [ "$action" = uninstall ]; then
  files remove
  say "Removed Settle from $root. Each person's data is still in .local/share/settle in their home folder."
else
  scripts/deps.sh window
  say 'Building Settle. This takes several minutes the first time.'
  go build -tags "$tags" -ldflags "-s -w $stamp" -o bin/install/ . ./app/settlectl
  files put
  [ -n "${3:-}" ] || say "Installed settle and settlectl in $root/bin."
fi
if [ -z "${3:-}" ]; then # a package manager does this itself
  ! command -v update-mime-database >/dev/null || update-mime-database "$root/share/mime" 2>/dev/null || true
  ! command -v update-desktop-database >/dev/null || update-desktop-database -q "$root/share/applications" || true
fi
