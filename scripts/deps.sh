#!/usr/bin/env bash
# Installs what a make target needs, Go itself aside:
#
#   scripts/deps.sh GROUP…
#
#   cgo     a C compiler (for SQLite)
#   window  cgo, and the headers that the desktop is built against
#   screen  a virtual display, input and OCR, to test the desktop
#   shell   the checker for the scripts here
#   windows a C compiler that makes programs for Windows, and ImageMagick for their icon
#   package the tools that build and sign the installers and the .deb files
#   wine    Wine, to try the Windows installers
#   debian  the tools that try the .deb files in a fresh Debian
#   netns   tools for network namespaces and packet capture
#   keyring a keyring, and a session bus for it
#   reader  the screen reader Orca, and its buses
#   mail    Postfix, installed without a configuration and not started
#   folder  Syncthing, which is not started
#   faults  strace, which injects kills and full disks
#   browser Chromium, and Node.js to drive it
#   data    tools that read settlectl's JSON
#
# On Debian and Ubuntu missing packages are installed, with sudo unless you are
# root. Elsewhere it checks for the tools and names those that are missing.
set -euo pipefail

say() { printf '%s\n' "$*" >&2; }

need_go() {
  command -v go >/dev/null || {
    say "Settle needs Go 1.26 or newer on your PATH. Install it with your package manager or from the Go download page, then try again."
    exit 1
  }
}

packages() {
  case $1 in
    cgo) echo gcc libc6-dev ;;
    window) echo gcc libc6-dev pkg-config libgl1-mesa-dev xorg-dev libwayland-dev libxkbcommon-dev ;;
    screen) echo xvfb libgl1-mesa-dri xdotool imagemagick tesseract-ocr tesseract-ocr-eng iproute2 ;;
    shell) echo shellcheck ;;
    windows) echo gcc-mingw-w64-x86-64 imagemagick ;;
    package) echo nsis wixl msitools osslsigncode openssl dpkg-dev xz-utils ;;
    wine) echo wine wine64 iproute2 ;;
    debian) echo mmdebstrap lintian iproute2 ;;
    netns) echo iproute2 nftables procps tcpdump tshark ;;
    keyring) echo dbus-daemon gnome-keyring libsecret-tools ;;
    reader) echo orca at-spi2-core dbus-daemon procps iproute2 ;;
    mail) echo postfix openssl iproute2 ;;
    folder) echo syncthing iproute2 ;;
    faults) echo strace ;;
    browser) # Debian's npm conflicts with other builds of Node.js, which include their own
      if command -v npm >/dev/null; then echo chromium; else echo chromium nodejs npm; fi
      echo iproute2 poppler-utils fonts-roboto-unhinted # Roboto is the typeface of Android phones
      ;;
    data) echo jq python3 ;;
    *)
      say "There is no group called \"$1\". Use cgo, window, screen, shell, windows, package, wine, debian, netns, keyring, reader, mail, folder, faults, browser or data."
      exit 2
      ;;
  esac
}

install_debian() {
  local missing=() p
  for p in "$@"; do
    dpkg-query -W -f='${Status}' "$p" 2>/dev/null | grep -q 'ok installed' || missing+=("$p")
  done
  [ ${#missing[@]} -eq 0 ] && return
  local root=()
  if [ "$(id -u)" -ne 0 ]; then
    command -v sudo >/dev/null || {
      say "Some packages are missing, and you need root or sudo to install them. Ask an administrator to run: apt-get install ${missing[*]}"
      exit 1
    }
    root=(sudo)
  fi
  say "Installing ${missing[*]}"
  "${root[@]}" apt-get update -q >&2 </dev/null
  if [[ " ${missing[*]} " = *" postfix "* ]]; then
    # Without a main.cf Postfix cannot start, now or at boot. It must not replace another mail server either.
    echo 'postfix postfix/main_mailer_type select No configuration' | "${root[@]}" debconf-set-selections
    missing+=(--no-remove)
  fi
  "${root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends "${missing[@]}" >&2 </dev/null
}

# present says whether a group's things are there on a system whose packages
# we cannot name.
present() {
  case $1 in
    cgo) command -v cc >/dev/null || command -v gcc >/dev/null || command -v clang >/dev/null ;;
    window)
      present cgo || return 1
      [ "$(uname -s)" != Linux ] && return 0
      command -v pkg-config >/dev/null &&
        pkg-config --exists gl x11 xcursor xrandr xinerama xi xxf86vm wayland-client xkbcommon
      ;;
    screen) command -v Xvfb >/dev/null && command -v xdotool >/dev/null && command -v import >/dev/null && command -v tesseract >/dev/null ;;
    faults) command -v strace >/dev/null ;;
    shell) command -v shellcheck >/dev/null ;;
    windows) command -v x86_64-w64-mingw32-gcc >/dev/null && command -v convert >/dev/null ;;
    package) command -v makensis >/dev/null && command -v wixl >/dev/null && command -v msibuild >/dev/null && command -v dpkg-shlibdeps >/dev/null ;;
    wine) command -v wine >/dev/null && command -v ip >/dev/null ;;
    debian) command -v mmdebstrap >/dev/null && command -v lintian >/dev/null ;;
    netns) command -v ip >/dev/null && command -v nft >/dev/null && command -v tcpdump >/dev/null && command -v tshark >/dev/null ;;
    keyring) command -v dbus-run-session >/dev/null && command -v gnome-keyring-daemon >/dev/null && command -v secret-tool >/dev/null ;;
    reader) command -v orca >/dev/null && command -v dbus-daemon >/dev/null && command -v ip >/dev/null ;;
    mail) command -v postfix >/dev/null && command -v openssl >/dev/null && command -v ip >/dev/null ;;
    folder) command -v syncthing >/dev/null && command -v ip >/dev/null ;;
    browser) command -v chromium >/dev/null && command -v npm >/dev/null && command -v ip >/dev/null && command -v pdftotext >/dev/null ;;
    data) command -v jq >/dev/null && command -v python3 >/dev/null ;;
  esac
}

advice() {
  case $1:$(uname -s) in
    cgo:Darwin | window:Darwin) echo "Install Apple's command line tools with: xcode-select --install" ;;
    cgo:Linux) echo "Install a C compiler (gcc) with your system's package manager." ;;
    window:Linux) echo "Install gcc and pkg-config with your package manager. Also install the development files for OpenGL (Mesa), X11 (with Xcursor, Xrandr, Xinerama, Xi and Xxf86vm), Wayland and xkbcommon." ;;
    cgo:* | window:*) echo "Install a C compiler for Windows, such as MinGW-w64 from MSYS2, and put its bin folder on your PATH." ;;
    screen:Linux) echo "Use your package manager to install Xvfb, Mesa's software renderer, xdotool, ImageMagick and Tesseract (with its English data)." ;;
    screen:*) echo "The virtual screen (Xvfb) is only available on Linux. Use a Linux computer or container for this target." ;;
    shell:*) echo "Install shellcheck." ;;
    windows:*) echo "Install ImageMagick and MinGW-w64, so that convert and x86_64-w64-mingw32-gcc are on your PATH." ;;
    package:* | debian:*) echo "Use a Debian or Ubuntu computer or container for this target." ;;
    wine:*) echo "Install Wine 8 or later and iproute2 on Linux." ;;
    netns:Linux) echo "Install iproute2, nftables, tcpdump and tshark." ;;
    netns:*) echo "Network namespaces are only available on Linux. Use a Linux computer or container for this target." ;;
    keyring:Linux) echo "Install GNOME Keyring, a D-Bus daemon and secret-tool." ;;
    keyring:*) echo "This target tests the Linux password store. Use a Linux computer or container." ;;
    reader:*) echo "Install Orca, a D-Bus daemon and iproute2 on Linux." ;;
    mail:*) echo "Install Postfix, OpenSSL and iproute2 on Linux." ;;
    folder:*) echo "Install Syncthing and iproute2 on Linux." ;;
    browser:*) echo "Install Chromium, Node.js, npm, iproute2, pdftotext and the Roboto font on Linux." ;;
    data:*) echo "Install jq and Python 3." ;;
  esac
}

need_go
for group in "$@"; do
  list=$(packages "$group")
  if command -v apt-get >/dev/null && command -v dpkg-query >/dev/null; then
    # shellcheck disable=SC2086 # a list of package names, split on purpose
    install_debian $list
  elif ! present "$group"; then
    say "Some tools that this make target needs are missing. $(advice "$group") Then try again."
    exit 1
  fi
done
