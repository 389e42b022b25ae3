package sqlite

import "golang.org/x/sys/windows"

// FreeSpace is how many bytes may still be written where the store is kept.
func (s *Store) FreeSpace() (free uint64, err error) {
	dir, err := windows.UTF16PtrFromString(s.dir)
	if err == nil {
		err = windows.GetDiskFreeSpaceEx(dir, &free, nil, nil)
	}
	return free, err
}
