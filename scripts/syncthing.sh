# shellcheck shell=bash
# Runs one Syncthing for each person, on loopback, to sync WHO-drive/Settle in the current folder. Sourced.

declare -A syncing # process ids

start_syncthing() {
  STMONITORED=yes syncthing serve --home "$1-syncthing" --no-browser --no-restart --no-upgrade >>"$1-syncthing.log" 2>&1 &
  syncing[$1]=$!
}

stop_syncthing() {
  kill "${syncing[$1]}"
  wait "${syncing[$1]}" || true
  unset "syncing[$1]"
}

# set_up_syncthing WHO…
set_up_syncthing() {
  local who id devices='' members='' port=22000
  for who in "$@"; do
    mkdir -p "$who-drive/Settle/.stfolder"
    syncthing generate --home "$who-syncthing" --no-default-folder --skip-port-probing >"$who-syncthing.log" 2>&1
    id=$(syncthing serve --home "$who-syncthing" --device-id)
    devices+="<device id=\"$id\"><address>tcp://127.0.0.1:$((++port))</address></device>"
    members+="<device id=\"$id\"/>"
  done
  port=22000
  for who in "$@"; do
    ((++port))
    cat >"$who-syncthing/config.xml" <<END
<configuration version="36">
  <folder id="settle" path="$PWD/$who-drive/Settle" fsWatcherEnabled="true" fsWatcherDelayS="10">
    $members <minDiskFree unit="%">0</minDiskFree>
  </folder>
  $devices
  <gui enabled="false"/>
  <options>
    <listenAddress>tcp://127.0.0.1:$port</listenAddress>
    <globalAnnounceEnabled>false</globalAnnounceEnabled>
    <localAnnounceEnabled>false</localAnnounceEnabled>
    <relaysEnabled>false</relaysEnabled>
    <natEnabled>false</natEnabled>
    <stunKeepaliveStartS>0</stunKeepaliveStartS>
    <urAccepted>-1</urAccepted>
    <crashReportingEnabled>false</crashReportingEnabled>
    <autoUpgradeIntervalH>0</autoUpgradeIntervalH>
    <reconnectionIntervalS>5</reconnectionIntervalS>
    <setLowPriority>false</setLowPriority>
  </options>
</configuration>
END
    start_syncthing "$who"
  done
}
