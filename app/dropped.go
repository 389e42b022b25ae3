package app

import (
	"cmp"
	"os"

	"settle.example/settle/app/invite"
	"settle.example/settle/app/replication"
	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/identity"
)

// isInvitation reports whether a file holds an invitation, even one that has expired.
func isInvitation(path string) bool {
	if about, err := os.Stat(path); err != nil || !disk.IsOrdinaryFile(about.Mode()) {
		return false
	}
	text, _, err := invite.ReadFile(path)
	if err == nil {
		_, err = identity.ParseInvitation(text)
	}
	return err == nil
}

// adviseOnInvitation returns advice as an error if a file dropped on a member's window is an invitation, else nil.
func adviseOnInvitation(path, system string) error {
	if !isInvitation(path) {
		return nil
	}
	i, err := replication.ReadInvitation(path)
	switch {
	case err != nil:
		return err // it expired
	case i.Name == system:
		return core.Errorf(core.Refused, "This computer has already joined %.80s. "+
			"Open the invitation on the computer that needs to join. If this computer has been removed from the system, go "+
			"to the Sharing page.", system)
	}
	return core.Errorf(core.Refused, "This is an invitation to %.80s, but this computer has already joined "+
		"%.80s. Open the invitation on the computer that needs to join, or ask your IT team to move your records.", cmp.Or(i.Name, "another system"), system)
}
