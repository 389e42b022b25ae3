package pack_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
)

func TestOnlyAFullPhoneNumberIsUsed(t *testing.T) {
	for phone, ok := range map[string]bool{
		"": true, "07700 900123": true, "+44 1483 571122 ext 4321": true, "+44 (0)1483 571122": true, "(01483) 571-122": true,
		"abcabc": false, "ext 4321": false, "07700": false,
	} {
		expect.Equal(t, pack.CheckPhone(phone) == nil, ok, phone)
		expect.Equal(t, pack.PhoneWarning(phone) == "", ok, phone)
	}
}

func TestOnlyATextForAPhoneNumberIsCheckedAsOne(t *testing.T) {
	w := newWorld(t, landing(1, 11, 9))
	const times = "Coaches leave Terminal 5 at 0710 0740 0810 and then hourly."
	w.do(pack.SetWords{Org: "RA2", Topic: "way", Text: times})
	expect.Contains(t, text(w.pack()), times)
	for _, topic := range []string{"phone", "out_of_hours"} {
		_, err := w.store.Do(t.Context(), pack.SetWords{Org: "RA2", Topic: topic, Text: "Site manager, 07700 90030"})
		expect.Equal(t, core.CodeOf(err), core.Invalid, topic)
	}
}

func TestTheOrderOfALeadsNumbers(t *testing.T) {
	w := newWorld(t, landing(1, 11, 9))
	me, err := w.store.Me(t.Context())
	expect.NoError(t, err)
	w.do(arrivals.NameTeam{Arrival: w.arrival, Role: core.TeamLead, Person: me.Person})
	lacks, own := w.pack().LacksLeadPhone()
	expect.Equal(t, lacks && own, true)
	typing := func(phone string) string {
		p := w.pack()
		p.Phone = phone
		return text(p)
	}

	w.do(amend.SetContact{Phone: new("07700 900111")})
	expect.Contains(t, typing("abcabc"), "Ada Price: 07700 900111")
	expect.Contains(t, typing("abcabc"), "Ada Price, 07700 900111")
	expect.Lacks(t, typing("abcabc"), "abcabc")
	expect.Contains(t, typing("07700 900222"), "Ada Price, 07700 900222")
	expect.Lacks(t, typing("07700 900222"), "900111")

	w.do(arrivals.NameTeam{Arrival: w.arrival, Role: core.TeamLead, Person: me.Person, Contact: "07700 900800"})
	expect.Lacks(t, typing(""), "900111")
	expect.Contains(t, typing("07700 900222"), "Ada Price, 07700 900800")
	expect.Contains(t, typing("07700 900222"), "Ada Price: 07700 900222")
}
