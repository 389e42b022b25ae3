// Package desktop is how the window lives on its computer: its icon in the tray ([System]), starting at log-on ([Set]),
// passing a file to the window that is already open ([Inbox]) and the log file ([Start]).
// Neither the tray nor the log shows personal details.
package desktop
