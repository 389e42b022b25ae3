package setup

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"settle.example/settle/marketplace/core"
)

// The values that an IT team can set in HKLM\Software\Policies\Settle.
const (
	policyData       = "Data"
	policyListen     = "Listen"
	policyPassphrase = "Passphrase"
)

// ListenPolicy reports whether the IT team has decided if other computers may call this one, and what it decided.
func ListenPolicy() (listen, decided bool) { return parseSwitch(policy(policyListen)) }

// ScreenReaderPolicy reports whether the IT team has decided if the window describes itself, and what it decided.
func ScreenReaderPolicy() (on, decided bool) { return parseSwitch(policy("ScreenReader")) }

// parseSwitch takes anything that is not clearly "on" for "off".
func parseSwitch(value string) (on, decided bool) {
	switch strings.ToLower(strings.TrimSpace(value)) {
	case "":
		return false, false
	case "1", "on", "yes", "true":
		return true, true
	}
	return false, true
}

// firstSettings keeps a new Windows installation from listening. Without an administrator, the firewall's question ends
// in a rule that blocks Settle, and that rule beats any later permission.
func firstSettings(system string) map[string]string {
	if system != "windows" {
		return nil
	}
	return map[string]string{"share.listen": "off", "share.discover": "off"}
}

var variable = regexp.MustCompile(`%[^%\\/]+%`)

// policyFolder fills in variables such as %USERNAME%. An unknown one is an error, or colleagues would share a folder.
func policyFolder(value string, env func(string) string) (string, error) {
	complete := true
	dir := variable.ReplaceAllStringFunc(strings.Trim(value, ` "`), func(name string) string {
		filled := env(strings.Trim(name, "%"))
		complete = complete && filled != ""
		return filled
	})
	if !complete || !filepath.IsAbs(dir) {
		return "", core.Errorf(core.Unavailable,
			"Settle cannot use the folder %s. Ask your IT team to correct the “Data” setting in the Windows policy for Settle.", value)
	}
	return filepath.Clean(dir), nil
}

// profile is what Windows says about the user's profile.
type profile struct {
	folder               string
	temporary, mandatory bool
	roaming              bool
	cacheDeleted         bool // the policy DeleteRoamingCache
}

// DeletedAtLogOff reports whether Windows may delete dir when its user logs off.
func DeletedAtLogOff(dir string) bool { return userProfile().deletes(dir) }

func (p profile) deletes(dir string) bool { return p.wiped() && inside(p.folder, dir) }

func (p profile) wiped() bool { return p.temporary || p.mandatory || p.roaming && p.cacheDeleted }

// NeedsPassphrase reports whether dir outlives the password store. Credential Manager keeps its secrets in the part of
// the profile that does not roam. The policy is for tools that reset profiles without Windows knowing.
func NeedsPassphrase(dir string) bool {
	required, _ := parseSwitch(policy(policyPassphrase))
	return required || userProfile().outlivedBy(dir)
}

func (p profile) outlivedBy(dir string) bool { return p.wiped() && !inside(p.folder, dir) }

// diskID identifies a personal disk that follows its user between servers, as with FSLogix. Other disks do not count,
// because a cloned computer has the same serial numbers.
func diskID(dir string) string {
	assigned, _ := policyFolder(policy(policyData), os.Getenv) // empty without a policy
	return personalDisk(dir, []string{userProfile().folder, assigned}, diskOf(dir), systemDisk())
}

func personalDisk(dir string, personalFolders []string, disk, system string) string {
	for _, folder := range personalFolders {
		if inside(folder, dir) && system != "" && disk != system {
			return disk
		}
	}
	return ""
}

// inside reports whether path is folder or lies in it.
func inside(folder, path string) bool {
	path, err := filepath.Abs(path)
	if err != nil || folder == "" {
		return false
	}
	rest, err := filepath.Rel(folder, path)
	return err == nil && filepath.IsLocal(rest)
}
