package identity

import "fmt"

// WriteInvitation writes a new invitation file, readable by its owner alone. It
// never overwrites a file. It fails as FormatInvitation does, or with the disk's
// error.
func WriteInvitation(path string, i Invitation) error {
	text, err := FormatInvitation(i)
	if err != nil {
		return err
	}
	if err := writeNew(path, text); err != nil {
		return fmt.Errorf("cannot save the invitation file: %w", err)
	}
	return nil
}
