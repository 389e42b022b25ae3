package delivery

import "errors"

// ErrUnfamiliarFolder marks the refusal of a shared folder that is probably not the one that colleagues use.
var ErrUnfamiliarFolder = errors.New("the folder has none of this system's files")

// RemoveFolderAccess is for whoever removes a computer, if they use a shared folder.
const RemoveFolderAccess = "If this person will no longer use Settle, also remove their access to the shared folder."
