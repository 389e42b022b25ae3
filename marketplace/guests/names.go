package guests

import (
	"strings"

	"settle.example/settle/marketplace/core"
)

// NameIn returns the first guest's name within sealed fields.
func NameIn(fields map[core.Field]string) string {
	if names := NamesIn(fields); len(names) > 0 {
		return names[0]
	}
	return ""
}

// NamesIn returns the guests' names in sealed fields: an arrival's name, or a booking's list with one name per line.
func NamesIn(fields map[core.Field]string) []string {
	if full := strings.TrimSpace(fields[core.FieldGivenName] + " " + fields[core.FieldFamilyName]); full != "" {
		return []string{full}
	}
	var names []string
	for name := range strings.Lines(fields[core.FieldName]) {
		if name = strings.TrimSpace(name); name != "" {
			names = append(names, name)
		}
	}
	return names
}
