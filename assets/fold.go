package assets

import (
	"strings"

	"settle.example/settle/internal/written"
)

// maxQuery is the longest text, in bytes, that a search looks at.
const maxQuery = 200

// foldBounded folds the first bytes of a text that may be of any length.
func foldBounded(s string) string {
	if len(s) > maxQuery {
		s = strings.ToValidUTF8(s[:maxQuery], "")
	}
	return written.Fold(s)
}
