package main

import "math"

// handleFileSizeLimit has nothing to do: Windows knows no limit on the size of files of a process.
func handleFileSizeLimit() {}

// openFileLimit returns more than is ever needed: Windows allows a process millions of handles.
func openFileLimit() int { return math.MaxInt32 }
