package sqlite_test

import (
	"fmt"
	"testing"

	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestCorrectedThreadLosesAnErasedMessage(t *testing.T) {
	p := storetest.NewMailing(t)
	writeMessage(p, p.Lead)
	p.Do(p.Lead, members.EraseLetter{Letter: storetest.Must(p.Lead.Thread(t.Context(), p.Booking))[0].Ref})
	p.Equal(fmt.Sprint(len(storetest.Must(p.Host.Thread(t.Context(), p.Booking))), countUnread(p, p.Host)), "0 0")
}
