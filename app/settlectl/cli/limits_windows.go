package cli

import "math"

// HandleFileSizeLimit has nothing to do: Windows knows no limit on the size of files of a process.
func HandleFileSizeLimit() {}

// OpenFileLimit returns more than is ever needed: Windows allows a process millions of handles.
func OpenFileLimit() int { return math.MaxInt32 }
