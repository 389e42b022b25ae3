package reply_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestOnlyTheExactFooterIsHidden(t *testing.T) {
	o := newOffice(t)
	const footer = "Nora\n\nThis message may contain confidential\ninformation.\nThank you for your co-operation."
	expect.Equal(t, o.preview(o.email("Accept TAG", footer)).Items[0].Excerpt(), "Nora")
	expect.Contains(t, o.preview(o.email("Accept TAG", footer+" No pets")).Items[0].Excerpt(), "No pets")
}
