// Package assets shortens the names of organisations for lists.
package assets

import "strings"

// Short returns a name without the ending that all trusts share.
func Short(name string) string {
	return strings.TrimSuffix(strings.TrimSuffix(name, " NHS Foundation Trust"), " NHS Trust")
}
