//go:build !windows

package parts

// addHTML does nothing, because here the toolkit owns the clipboard and only offers text.
func addHTML(string) {}
