package desktop

// Enabled reports whether this command starts at log-on: by the Run key on Windows, and by XDG autostart on Linux.
func Enabled(command []string) bool { return starts(read(), command) }

// Set adds or removes the entry. There is one for each user.
func Set(command []string, on bool) error {
	if !on {
		return remove()
	}
	return write(entry(command))
}
