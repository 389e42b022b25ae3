//go:build !windows

package desktop

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// entry quotes twice, as the Desktop Entry Specification asks: for the command line, and then for the file.
func entry(command []string) string {
	argument := strings.NewReplacer(`"`, `\"`, "`", "\\`", `$`, `\$`, `\`, `\\`, `%`, `%%`)
	value := strings.NewReplacer(`\`, `\\`, "\n", `\n`, "\r", `\r`, "\t", `\t`)
	var quoted []string
	for _, word := range command {
		quoted = append(quoted, `"`+value.Replace(argument.Replace(word))+`"`)
	}
	return "[Desktop Entry]\nType=Application\nName=Settle\nIcon=settle\nExec=" + strings.Join(quoted, " ") + "\n"
}

func starts(saved string, command []string) bool { return saved == entry(command) }

func file() (string, error) {
	config, err := os.UserConfigDir()
	return filepath.Join(config, "autostart", "settle.desktop"), err
}

func read() string {
	path, err := file()
	if err != nil {
		return ""
	}
	content, _ := os.ReadFile(path) // a missing file is no entry
	return string(content)
}

func write(entry string) error {
	path, err := file()
	if err == nil {
		err = os.MkdirAll(filepath.Dir(path), 0o700)
	}
	if err != nil {
		return err
	}
	return os.WriteFile(path, []byte(entry), 0o600)
}

func remove() error {
	path, err := file()
	if err == nil {
		err = os.Remove(path)
	}
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}
