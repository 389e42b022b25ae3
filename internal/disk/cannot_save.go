package disk

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// CannotSaveFile returns advice about a file that could not be saved.
func CannotSaveFile(path string, err error) string {
	folder := filepath.Dir(path)
	_, renaming := errors.AsType[*os.LinkError](err)
	switch {
	case isFolder(path):
		return "There is already a folder with that name. Choose another name."
	case errors.Is(err, fs.ErrPermission):
		return "You do not have permission to save in " + folder + ", or the file is open in another program. " +
			"Close the file or choose another folder."
	case !isFolder(folder):
		return "The folder " + folder + " does not exist. Create it or choose another folder."
	case renaming && !errors.Is(err, fs.ErrNotExist):
		return "The file may be open in another program. Close it or choose another name."
	}
	return CannotSaveIn(folder, err)
}

// CannotCreateFolder says that a folder could not be created, and what to do.
func CannotCreateFolder(path string, err error) string {
	return "The folder " + path + " could not be created. " + CannotSaveIn(path, err)
}

// CannotSaveIn returns advice about something that could not be saved in a folder.
func CannotSaveIn(folder string, err error) string {
	if info, err := os.Stat(folder); err == nil && !info.IsDir() {
		return "There is already a file with that name. Choose another folder."
	}
	if e, ok := errors.AsType[*fs.PathError](err); ok && e.Op == "mkdir" {
		folder = filepath.Dir(e.Path) // where the new folder was to go
	}
	switch {
	case errors.Is(err, fs.ErrPermission):
		return "You do not have permission to save there. Choose another folder."
	case !errors.Is(err, fs.ErrNotExist):
		return "Check that the disk is not full or read-only, or choose another folder."
	case !isFolder(folder):
		return "The folder is missing. Connect its drive, or choose another folder."
	}
	// Defender's Controlled Folder Access refuses by saying "not found".
	return "Your computer’s security software may have stopped Settle saving in " + folder + ". " +
		"Choose another folder, or ask IT to allow Settle."
}

func isFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}
