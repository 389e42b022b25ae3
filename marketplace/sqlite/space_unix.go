//go:build unix

package sqlite

import "golang.org/x/sys/unix"

// FreeSpace is how many bytes may still be written where the store is kept.
func (s *Store) FreeSpace() (uint64, error) {
	var fs unix.Statfs_t
	err := unix.Statfs(s.dir, &fs)
	return uint64(fs.Bavail) * uint64(fs.Bsize), err
}
