package setup

import (
	"os"
	"path/filepath"
	"runtime"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// Folder returns the local application data folder, never a roaming profile or a share. It does not create it.
//
// Linux: $XDG_DATA_HOME/settle, else ~/.local/share/settle. Windows: %LocalAppData%\Settle. macOS: ~/Library/Application
// Support/Settle. On Windows the policy Data can name another.
func Folder() (string, error) {
	usual, err := folder(runtime.GOOS, os.Getenv)
	if err != nil {
		return "", err
	}
	return chooseFolder(usual, policy(policyData), os.Getenv)
}

// chooseFolder follows the policy, unless the usual folder had data before the policy was set.
func chooseFolder(usual, policy string, env func(string) string) (string, error) {
	if policy == "" || sqlite.Exists(usual) {
		return usual, nil
	}
	return policyFolder(policy, env)
}

func folder(system string, env func(string) string) (string, error) {
	home := env("HOME")
	switch {
	case system == "windows" && env("LocalAppData") != "":
		return filepath.Join(env("LocalAppData"), "Settle"), nil
	case system == "darwin" && home != "":
		return filepath.Join(home, "Library", "Application Support", "Settle"), nil
	case system != "windows" && filepath.IsAbs(env("XDG_DATA_HOME")):
		return filepath.Join(env("XDG_DATA_HOME"), "settle"), nil
	case system != "windows" && home != "":
		return filepath.Join(home, ".local", "share", "settle"), nil
	}
	return "", core.Errorf(core.Unavailable, "Settle cannot find a folder to store its data on this "+
		"computer. Use --data to choose a folder.")
}

// KeptAside says where a replaced data file is, and when the store deletes it.
func KeptAside(path string) string {
	return "The previous data has been kept as " + path + ". " +
		"It may be the only copy of work that was never shared, so check your work now. " +
		"Settle will delete that file after 30 days, or sooner if anyone’s details are erased."
}
