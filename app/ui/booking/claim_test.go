package booking_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestARoomPutInAMembersNameIsConfirmedBeforeAnyAnswer(t *testing.T) {
	s := withoutRoom(t)
	s.host = s.Join(host, "RA2", m.RoleHost)
	d := s.fromList(m.ImportRoom{Owner: s.host.Person}).requested().open(s.host)
	uitest.Wants(t, d.Page(), "Waiting for your answer", "Accept or decline by")
	uitest.Lacks(t, d.Page(), "Email the host")
	uitest.Press(t, d, "This is my room")
	expect.Len(t, d.Dialogs, 0)
	expect.Equal(t, s.Listing(s.room).Facts.Host, s.host.Person)
}
