package computer

import "errors"

// ErrUnfamiliarFolder marks the refusal of a shared folder that is probably not the one that colleagues use.
var ErrUnfamiliarFolder = errors.New("the folder has none of this system's files")

// RemoveFolderAccess is for whoever removes a computer, if they use a shared folder. The notice that locks it travels
// through the folder.
const RemoveFolderAccess = "If this person will no longer use Settle, wait until their computer shows that it has been removed. " +
	"Then remove their access to the shared folder. Without the folder, their computer may never lock. " +
	"If you cannot wait, ask their IT team to delete its Settle data."

// WaitsForInviter is for someone who is joining through a shared folder. Only that computer can open their first file.
const WaitsForInviter = "You will join once the person who invited you opens Settle on the computer that made your invitation. " +
	"If they have, and nothing happens within an hour, ask them whether it has expired or been withdrawn."

// InviterMustOpen is for the person who invites them.
const InviterMustOpen = "After they have chosen the folder, open Settle on this computer. They cannot join until you do."

// Local settings of the shared folder. Each is empty if it does not apply.
const (
	SettingFolder        = "sharing.folder"         // its path
	SettingFolderProblem = "sharing.folder.problem" // why it is not working and what to do, in whole sentences
	SettingFolderAsked   = "sharing.folder.asked"   // its name, from an invitation, until it has been chosen here
)
