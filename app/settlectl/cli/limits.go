package cli

import "runtime/debug"

// CollectLessOften is for short commands that fold many members or decrypt many names. Each name leaves 64 KiB of garbage
// on a small heap.
func CollectLessOften() { debug.SetGCPercent(800) }
