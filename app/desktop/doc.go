// Package desktop is how the window lives on its computer: its icon in the tray ([Tray]), starting at log-on ([SetStartAtLogOn]),
// passing a file to the window that is already open ([Inbox]) and the log file ([StartLog]).
// Neither the tray nor the log shows personal details.
package desktop
