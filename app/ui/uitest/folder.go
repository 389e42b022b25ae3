package uitest

import (
	"context"
	"errors"

	"settle.example/settle/app/ui/forms"
)

// NoFolder adds what the window adds to a store, for a computer that has no shared folder.
type NoFolder struct{}

// SharedFolder implements [forms.FolderSource].
func (NoFolder) SharedFolder(context.Context) (forms.FolderState, error) {
	return forms.FolderState{}, nil
}

// UseFolder implements [forms.FolderSource].
func (NoFolder) UseFolder(context.Context, string, bool) (string, error) {
	return "", errors.ErrUnsupported
}

// StopFolder implements [forms.FolderSource].
func (NoFolder) StopFolder(context.Context) error { return nil }
