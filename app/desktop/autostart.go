// Package desktop starts Settle when its user logs on: by the Run key on Windows, and by XDG autostart on Linux.
package desktop

// Enabled reports whether this command starts at log-on.
func Enabled(command []string) bool { return starts(read(), command) }

// Set adds or removes the entry. There is one for each user.
func Set(command []string, on bool) error {
	if !on {
		return remove()
	}
	return write(entry(command))
}
