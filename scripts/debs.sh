#!/usr/bin/env bash
# Builds settle and settle-node for Debian and Ubuntu. They need a C library at least as new as this computer's.
#
#   scripts/debs.sh INTO
set -euo pipefail
mkdir -p "$1"
into=$(realpath "$1")
cd "$(dirname "$0")/.."
# shellcheck source=scripts/version.sh
. scripts/version.sh

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
umask 022
architecture=$(dpkg --print-architecture)
maintainer=${MAINTAINER:-'The Settle authors <maintainers@settle.example>'}
scripts/install.sh install /usr "$work/settle"

# Move the node's files into a tree of their own.
desktop=$work/settle/usr node=$work/settle-node/usr
mkdir -p "$node"/{bin,share/{man/man1,doc/settle-node,settle-node,zsh}}
mv "$desktop/bin/settlectl" "$node/bin"
mv "$desktop/lib" "$node"
mv "$desktop"/share/{bash-completion,fish} "$node/share"
mv "$desktop/share/zsh/site-functions" "$node/share/zsh/vendor-completions"
rmdir "$desktop/share/zsh"
mv "$desktop/share/man/man1/settlectl.1" "$node/share/man/man1"
cp "$desktop/share/doc/settle/LICENCES.txt" "$node/share/doc/settle-node"
install -m 644 packaging/debian/settle-node.default "$node/share/settle-node/default"
install -m 644 docs/*.md "$node/share/doc/settle-node"
install -D -m 644 -t "$node/share/doc/settle-node/manual" docs/manual/*.md

mkdir "$work/debian" && touch "$work/debian/control" # dpkg-shlibdeps insists on it
for package in settle settle-node; do
  tree=$work/$package
  gzip -9n "$tree"/usr/share/man/man1/*
  printf '%s (%s) stable; urgency=medium\n\n  * See NEWS.gz.\n\n -- %s  %s\n' "$package" "$version" "$maintainer" "$(date -R)" |
    gzip -9n >"$tree/usr/share/doc/$package/changelog.gz"
  printf '%s\n\nThe licences of the libraries, fonts and data in this package are in LICENCES.txt.\n' "$(<LICENSE)" \
    >"$tree/usr/share/doc/$package/copyright"
  gzip -9n <CHANGELOG.md >"$tree/usr/share/doc/$package/NEWS.gz"
  mkdir "$tree/DEBIAN"
  libraries=$(cd "$work" && dpkg-shlibdeps -O --warnings=0 "$tree"/usr/bin/*)
  {
    sed "s/@LIBRARIES@/${libraries#shlibs:Depends=}/" "packaging/debian/$package.control"
    printf 'Version: %s\nArchitecture: %s\nMaintainer: %s\nPriority: optional\nInstalled-Size: %s\n' \
      "$version" "$architecture" "$maintainer" "$(du -sk "$tree/usr" | cut -f 1)"
  } >"$tree/DEBIAN/control"
  for script in "packaging/debian/$package".p*; do
    install -m 755 "$script" "$tree/DEBIAN/${script##*.}"
  done
  (cd "$tree" && find usr -type f -exec md5sum {} + >DEBIAN/md5sums)
  dpkg-deb --root-owner-group -Zxz -z3 --build "$tree" "$into/${package}_${version}_$architecture.deb" >/dev/null
done
