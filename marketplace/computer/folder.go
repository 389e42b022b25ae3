package computer

import "errors"

// ErrUnfamiliarFolder marks the refusal of a shared folder that is probably not the one that colleagues use.
var ErrUnfamiliarFolder = errors.New("the folder has none of this system's files")

// RemoveFolderAccess is for whoever removes a computer, if they use a shared folder. The notice that locks it travels
// through the folder.
const RemoveFolderAccess = "If this person will no longer use Settle, wait until their computer shows that it has been removed. " +
	"Then remove their access to the shared folder. Without the folder, their computer may never lock. " +
	"If you cannot wait, ask their IT team to delete its Settle data."

// WaitsForInviter is for someone who is joining through a shared folder.
const WaitsForInviter = "You will join when a recruitment lead or coordinator next opens Settle. If nothing happens within a " +
	"working day, ask the person who invited you whether your invitation has expired or been withdrawn."

// InviterMustOpen is for the person who invites them.
const InviterMustOpen = "Keep Settle open for a minute, so that your colleagues’ computers get the invitation. " +
	"A new host or volunteer can then start at once. Anyone else joins when a lead or coordinator next opens Settle."

// Local settings of the shared folder. Each is empty if it does not apply.
const (
	SettingFolder        = "sharing.folder"         // its path
	SettingFolderProblem = "sharing.folder.problem" // why it is not working and what to do, in whole sentences
	SettingFolderAsked   = "sharing.folder.asked"   // its name, from an invitation, until it has been chosen here
)
