package importer_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/storage"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/signup"
)

func savedOffer(t *testing.T, name, rent string) fyne.URI {
	t.Helper()
	body := strings.NewReplacer(
		"name: ", "name: "+name+" Nair", "email: ", "email: "+name+"@example.org", "Postcode: ", "Postcode: GU2", "rent: ", "rent: "+rent,
	).Replace(signup.BlankRoom("", "RA2").Body)
	email := "From: a@example.org\nContent-Type: multipart/mixed; boundary=b\n\n--b\n\n" + body +
		"--b\nContent-Type: application/pdf; name=gas.pdf\n\n%PDF\n--b--\n"
	path := filepath.Join(t.TempDir(), name+".eml")
	expect.NoError(t, os.WriteFile(path, []byte(email), 0o600))
	return storage.NewFileURI(path)
}

func TestEveryDroppedOfferIsPreviewedWithItsAttachments(t *testing.T) {
	desk, _, s := put(t, "rooms")
	s.(ui.Dropper).Dropped([]fyne.URI{savedOffer(t, "Priya", "not sure"), savedOffer(t, "Uma", "400")})
	uitest.Wants(t, desk.Page(), "2 rooms: 2 new", "agree a rent with Priya Nair", "“gas.pdf” from Uma Nair has been left out")
}
