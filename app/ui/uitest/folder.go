package uitest

import (
	"context"
	"errors"

	"settle.example/settle/app/ui/forms"
)

// NoFolder adds what the window adds to a store, for a computer that has no shared folder.
type NoFolder struct{}

// SharedFolder implements [forms.FolderformSource].
func (NoFolder) SharedFolder(context.Context) (forms.State, error) {
	return forms.State{}, nil
}

// UseFolder implements [forms.FolderformSource].
func (NoFolder) UseFolder(context.Context, string, bool) (string, error) {
	return "", errors.ErrUnsupported
}

// StopFolder implements [forms.FolderformSource].
func (NoFolder) StopFolder(context.Context) error { return nil }
