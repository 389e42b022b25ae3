#!/usr/bin/env bash
# Tries both .deb files in a fresh Debian, as root: installs them over a node that was set up by hand, opens an
# invitation, books a bed, upgrades and purges. systemd checks the unit but does not run: the script starts its command.
#
#   BUILT=FOLDER scripts/debian.sh    tries the packages in that folder instead of building them
#   EARLIER=FOLDER                    upgrades from the last release's packages and data. Default: from this version
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=scripts/installed_job.sh
. scripts/installed_job.sh

[ "$(id -u)" = 0 ] || fail 'this needs root'
root=$PWD/.bin/debian

# in_debian COMMAND… runs it there. The mounts are private and end with the command.
cat >"$work/in_debian" <<END
#!/bin/sh
exec unshare --mount sh -c 'mount -t proc proc "\$0/proc" && exec chroot "\$0" "\$@"' '$root' \\
  env -i PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin LANG=C.UTF-8 DISPLAY="\${DISPLAY:-}" "\$@"
END
chmod +x "$work/in_debian"
in_debian() { "$work/in_debian" "$@"; }

# Only this part uses the network. It installs what the packages say they depend on, and systemd.
if [ -z "${SETTLE_OWN_NETWORK:-}" ]; then
  [ -n "${BUILT:-}" ] || scripts/debs.sh bin/debs
  debs=("${BUILT:-bin/debs}"/settle{,-node}_*.deb)
  # Go's programs are not position-independent.
  check 'lintian finds no errors' lintian --fail-on error --allow-root --suppress-tags hardening-no-pie "${debs[@]}"
  needed=$(for deb in "${debs[@]}"; do dpkg-deb -f "$deb" Depends; done | tr '\n' , | sed 's/ *([^)]*)//g; s/ //g')
  new_debian "$(this_release)" "$root" "${needed}systemd"
  cp "${debs[@]}" "$root/srv"
  install -D -t "$root/srv/earlier" "${EARLIER:-$root/srv}"/settle{,-node}_*.deb
fi
own_network scripts/debian.sh

node_pid=
trap 'end_process "$node_pid"; clean_up; rm -rf "$root"' EXIT
files=$root/srv/office
office() { in_debian runuser -u settle -- env -C /srv/office /usr/bin/settlectl --data /var/lib/settle "$@"; }
install_from() { in_debian sh -c "dpkg -i $1/*.deb" >"$work/dpkg.log" 2>&1; }
install_both() { install_from /srv; }
dpkg_said() { grep -qF "$1" "$work/dpkg.log"; }

say 'Installing'
in_debian useradd --system --home-dir /var/lib/settle --shell /usr/sbin/nologin settle
cp packaging/settle-node.service "$root/etc/systemd/system"
check 'both packages install' install_both
check 'a unit installed by hand is pointed out' dpkg_said 'rm -f /etc/systemd/system/settle-node.service'
rm "$root/etc/systemd/system/settle-node.service"
in_debian sh -c 'dpkg --purge settle-node && userdel settle && rmdir /var/lib/settle' >"$work/dpkg.log"
check 'they install where there was no node' install_both
check 'systemd accepts the unit' test -z "$(in_debian systemd-analyze verify --man=no settle-node.service 2>&1)"
in_debian systemctl --quiet enable settle-node

say 'The main job'
in_debian install -d -o settle /srv/office
check 'the earlier packages install' install_from /srv/earlier
set_up_office "$files"
check 'these packages upgrade them' install_both
invite_lead
sed -i 's/^SETTLE_NODE_OPTIONS=.*/SETTLE_NODE_OPTIONS="--listen 127.0.0.1:7946 --no-discover"/' "$root/etc/default/settle-node"
start=$(sed -n 's/^ExecStart=//p' "$root/usr/lib/systemd/system/settle-node.service")
"$work/in_debian" setpriv --reuid settle --regid settle --clear-groups sh -c ". /etc/default/settle-node; exec $start" >"$work/node.log" 2>&1 &
node_pid=$!

in_debian useradd --create-home lena
in_debian install -o lena /srv/office/invitation.settle /home/lena
open=$(sed -n 's/^Exec=\(.*\) %f$/\1/p' "$root/usr/share/applications/settle.desktop")
cat >"$work/settle" <<END
#!/bin/sh
exec '$work/in_debian' HOME=/home/lena FYNE_SCALE=1 setpriv --reuid lena --regid lena --clear-groups $open "\$@"
END
chmod +x "$work/settle"
start_screen 1280x800 -nolisten unix
open_app "$work/settle" --theme light --size 1280x800 /home/lena/invitation.settle
join_and_book

say 'Upgrading and purging'
check 'they install again while both programs run' install_both
check "the node's options are unchanged" grep -q no-discover "$root/etc/default/settle-node"
close_app
end_process "$node_pid"
in_debian dpkg --purge settle settle-node >"$work/dpkg.log"
check 'purging leaves nothing in /usr or /etc' test -z "$(find "$root/usr" "$root/etc" -name 'settle*' -o -name _settlectl)"
check "it says where the node's data is" dpkg_said /var/lib/settle
install_both
check 'the booking is still there after installing again' booking_is confirmed
say 'Both Debian packages work.'
