package assets

import "strings"

// Short returns an organisation's name for lists, without the ending that all trusts share.
func Short(name string) string {
	return strings.TrimSuffix(strings.TrimSuffix(name, " NHS Foundation Trust"), " NHS Trust")
}
