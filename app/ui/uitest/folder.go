package uitest

import (
	"context"
	"errors"

	"settle.example/settle/app/internal/folderform"
)

// NoFolder adds what the window adds to a store, for a computer that has no shared folder.
type NoFolder struct{}

// SharedFolder implements [folderform.Source].
func (NoFolder) SharedFolder(context.Context) (folderform.State, error) {
	return folderform.State{}, nil
}

// UseFolder implements [folderform.Source].
func (NoFolder) UseFolder(context.Context, string, bool) (string, error) {
	return "", errors.ErrUnsupported
}

// StopFolder implements [folderform.Source].
func (NoFolder) StopFolder(context.Context) error { return nil }
