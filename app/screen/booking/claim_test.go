package booking_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
)

func TestARoomPutInAMembersNameIsConfirmedBeforeAnyAnswer(t *testing.T) {
	s := withoutRoom(t)
	s.host = s.Join(host, "RA2", core.RoleHost)
	d := s.fromList(imports.ImportRoom{Owner: s.host.Person}).requested().open(s.host)
	uitest.Wants(t, d.Page(), "Waiting for your answer", "Accept or decline by")
	uitest.Lacks(t, d.Page(), "Email the host")
	uitest.Press(t, d, "This is my room")
	expect.Len(t, d.Dialogs, 0)
	expect.Equal(t, s.Listing(s.room).Facts.Host, s.host.Person)
}
