package computer

// RecoveryFile is the recovery file while it waits in the data folder. It is zero once the file has been moved or printed.
type RecoveryFile struct {
	Path    string
	Locked  bool // only this computer's key opens it
	Exposed bool // it is not locked, although the key is, so a copy of the folder would open everything
}

// RecoveryNotLocked is for a file that is exposed.
const RecoveryNotLocked = "The file is not locked, so anyone who copies your data folder can read everything."

// Risk says what a scheme could lose while the file waits.
func (r RecoveryFile) Risk() string {
	mishap := "If this computer is lost"
	if r.Locked {
		mishap = "If you lose this computer, or its passphrase or saved password"
	}
	risk := "No backup opens on another computer without the recovery file. " + mishap +
		", you could lose every guest, host and booking that no other computer has."
	if r.Exposed {
		risk += " " + RecoveryNotLocked
	}
	return risk
}
