# shellcheck shell=bash
# shellcheck disable=SC2034 # for the scripts that source this
# Sets $version, the desktop's build $tags, and $stamp: the linker flag that puts the commit into --version.
# Sourced from the top folder.

version=$(sed -n 's/^ *Version = "\(.*\)"/\1/p' FyneApp.toml)
commit=
if [ -e .git ]; then
  commit=$(git describe --always --abbrev=7 --exclude='*' --dirty=-modified)
fi
stamp="-X settle.example/settle/app/setup.commit=$commit"

# With x11, Linux runs Settle through XWayland. Fyne's own Wayland window ends when its screen is unplugged.
tags=migrated_fynedo,x11
