package importer_test

import (
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
)

func TestAFormAddsEachPersonAndRoomOnceAndOffersInvitations(t *testing.T) {
	const form = "Name,Email,Postcode,Weekly rent\nNora Field,nora@example.org,GU2 7XX,90\n"
	desk, scheme, s := put(t, "people")
	s.(ui.Paster).Pasted(form)
	uitest.Lacks(t, desk.Page(), "Save invitations")
	uitest.Press(t, desk, "Import all")
	desk.SayYes, desk.Pick = true, filepath.Join(t.TempDir(), "invitations.csv")
	uitest.Press(t, desk, "Save invitations")
	expect.Equal(t, desk.Asked[0].Title, "Save invitations for everyone in this list?")
	uitest.Wants(t, desk.Page(), "Saved 1 invitation")
	codes, err := os.ReadFile(desk.Pick)
	expect.NoError(t, err)
	expect.Contains(t, string(codes), "nora@example.org")

	s.(ui.Paster).Pasted(form)
	uitest.Lacks(t, desk.Page(), "Import all")
	expect.Len(t, listedRooms(t, scheme), 1)
	expect.Equal(t, listedRooms(t, scheme)[0].HostName, "Nora Field")
}
