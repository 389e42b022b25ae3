package disk_test

import (
	"io/fs"
	"testing"

	"settle.example/settle/internal/disk"
	"settle.example/settle/internal/test/expect"
)

func TestAPlaceholderIsAFile(t *testing.T) {
	for mode, want := range map[fs.FileMode]bool{
		0o600: true, fs.ModeIrregular: true, fs.ModeDir | fs.ModeIrregular: false, fs.ModeNamedPipe: false,
	} {
		expect.Equal(t, disk.IsOrdinaryFile(mode), want, mode)
	}
}
