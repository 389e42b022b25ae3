package computer

// Route is a way for changes to pass between computers.
type Route string

// The routes.
const (
	Network Route = "network"
	Folder  Route = "folder"
	Hand    Route = "hand" // transfer files that people carry or send
)

// Local settings of the shared folder. Each is empty if it does not apply.
const (
	SettingFolder        = "sharing.folder"         // its path
	SettingFolderProblem = "sharing.folder.problem" // why it is not working and what to do, in whole sentences
	SettingFolderAsked   = "sharing.folder.asked"   // its name, from an invitation, until it has been chosen here
)
