package listing_test

import (
	"testing"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
)

func TestARoomInADearerAreaIsNotShownAsABargain(t *testing.T) {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	note, tone := listing.PriceNoteIn(ref, "LS6", "Central London", 16000, 23300)
	expect.Equal(t, note, "Rent cap for Central London applies")
	expect.Equal(t, tone, look.Warning)
}
