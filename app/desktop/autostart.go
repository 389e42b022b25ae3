package desktop

// StartsAtLogOn reports whether this command starts at log-on: by the Run key on Windows, and by XDG autostart on Linux.
func StartsAtLogOn(command []string) bool { return entryStarts(readAutostart(), command) }

// SetStartAtLogOn adds or removes the entry. There is one for each user.
func SetStartAtLogOn(command []string, on bool) error {
	if !on {
		return removeAutostart()
	}
	return writeAutostart(autostartEntry(command))
}
