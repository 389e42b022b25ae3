//go:build !windows

package ui

// movedFolder returns "": the usual folders are looked for in the home folder.
func movedFolder(string) string { return "" }
