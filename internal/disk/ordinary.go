package disk

import "io/fs"

// IsOrdinaryFile is false for a folder, link, pipe or device. Unlike [fs.FileMode.IsRegular], it accepts OneDrive's
// placeholders, which Windows calls irregular.
func IsOrdinaryFile(mode fs.FileMode) bool { return mode.Type()&^fs.ModeIrregular == 0 }
