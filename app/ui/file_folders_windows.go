package ui

import "golang.org/x/sys/windows"

// movedFolder asks Windows where a usual folder is, because OneDrive and IT teams move them. It returns "" if unknown.
func movedFolder(name string) string {
	id := map[string]*windows.KNOWNFOLDERID{
		"Desktop": windows.FOLDERID_Desktop, "Documents": windows.FOLDERID_Documents, "Downloads": windows.FOLDERID_Downloads,
	}[name]
	path, _ := windows.KnownFolderPath(id, windows.KF_FLAG_DEFAULT)
	return path
}
