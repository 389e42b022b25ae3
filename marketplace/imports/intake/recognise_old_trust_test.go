package intake_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
)

func TestAMergedTrustsNameFindsItsRecords(t *testing.T) {
	w := newTrust(t)
	w.do(members.RecordOrganisation{Code: "RA7", Name: "Bristol NHS Foundation Trust"})
	old := members.RecordOrganisation{Code: "RVJ", Name: "North Bristol NHS Trust"}
	w.do(old)
	w.ref = must(w.here.Reference(t.Context()))(w)
	lists := [][2]string{
		{"arrivals", "Name,Arrival date,Trust\nMina Rao,18/04/2027,RVJ"},
		{"arrivals", "Ref,Name,Arrival date,Trust\nA7,Tayo Oni,19/04/2027,RVJ"},
		{"rooms", "Ref,Postcode,Weekly rent,Trust\nQ1,GU2,90,RVJ"},
		{"rooms", "Title,Postcode,Weekly rent,Trust\nLoft,GU1,90,RVJ"},
		{"hosts", "Host,Phone,Postcode,Weekly rent,Trust\nNora Field,07700 900001,GU3,90,RVJ"},
		{"stays", "Guest,From,To,Postcode,Weekly rent,Trust\nAda Obi,14/01/2027,28/01/2027,GU2,90,RVJ"},
	}
	for _, list := range lists {
		w.bring(list[0], "before.csv", list[1])
	}
	old.ValidTo, old.Successors = core.DateOf(w.now)-1, []string{"RA7"}
	w.do(old)
	w.ref = must(w.here.Reference(t.Context()))(w)
	for _, list := range lists {
		plans, _, err := w.plan(list[0], "after.csv", strings.Replace(list[1], "RVJ", old.Name, 1))
		expect.NoError(t, err)
		if plans[0].Unchanged != 1 {
			t.Error(list[1], plans[0].Refusals(), plans[0].Changes, plans[0].Notes())
		}
	}
	plans, _, err := w.plan("arrivals", "new.csv", "Name,Arrival date,Trust\nJoy Sample,18/05/2027,North Bristol")
	expect.NoError(t, err)
	expect.Equal(t, plans[0].Commands[0].(imports.ImportArrival).Facts.Org, "RA7")
}
