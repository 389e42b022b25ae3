package importcmd

import "settle.example/settle/app/settlectl/guestcmd"

// DirectoryCmd searches and changes the directory.
type DirectoryCmd struct {
	Search  guestcmd.DirectorySearchCmd  `cmd:"" default:"withargs" help:"List or search the directory. This is the default."`
	Add     guestcmd.DirectoryAddCmd     `cmd:"" help:"Add an entry. All members can see it, and it will appear in arrival packs."`
	Edit    guestcmd.DirectoryEditCmd    `cmd:"" help:"Change an entry. To remove a detail, leave its option empty, such as --phone \"\"."`
	Remove  guestcmd.DirectoryRemoveCmd  `cmd:"" help:"Remove an entry."`
	Restore guestcmd.DirectoryRestoreCmd `cmd:"" help:"Restore a removed entry."`
	Export  directoryExportCmd           `cmd:"" help:"Save your organisation's own entries as a spreadsheet that you can edit and import."`
	Erase   guestcmd.DirectoryEraseCmd   `cmd:"" name:"erase-removed" help:"Permanently erase removed entries, and earlier versions of entries, from every computer. Only coordinators can do this."`
}
