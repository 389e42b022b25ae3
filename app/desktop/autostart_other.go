//go:build !windows

package desktop

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// autostartEntry quotes twice, as the Desktop Entry Specification asks: for the command line, and then for the file.
func autostartEntry(command []string) string {
	argument := strings.NewReplacer(`"`, `\"`, "`", "\\`", `$`, `\$`, `\`, `\\`, `%`, `%%`)
	value := strings.NewReplacer(`\`, `\\`, "\n", `\n`, "\r", `\r`, "\t", `\t`)
	var quoted []string
	for _, word := range command {
		quoted = append(quoted, `"`+value.Replace(argument.Replace(word))+`"`)
	}
	return "[Desktop Entry]\nType=Application\nName=Settle\nIcon=settle\nExec=" + strings.Join(quoted, " ") + "\n"
}

func entryStarts(saved string, command []string) bool { return saved == autostartEntry(command) }

func autostartFile() (string, error) {
	config, err := os.UserConfigDir()
	return filepath.Join(config, "autostart", "settle.desktop"), err
}

func readAutostart() string {
	path, err := autostartFile()
	if err != nil {
		return ""
	}
	content, _ := os.ReadFile(path) // a missing file is no entry
	return string(content)
}

func writeAutostart(entry string) error {
	path, err := autostartFile()
	if err == nil {
		err = os.MkdirAll(filepath.Dir(path), 0o700)
	}
	if err != nil {
		return err
	}
	return os.WriteFile(path, []byte(entry), 0o600)
}

func removeAutostart() error {
	path, err := autostartFile()
	if err == nil {
		err = os.Remove(path)
	}
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}
