//go:build !windows

package disk

// isHeld is false: only Windows refuses to rename an open file.
func isHeld(error) bool { return false }
