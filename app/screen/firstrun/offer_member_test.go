package firstrun_test

import (
	"testing"

	"settle.example/settle/app/screen/firstrun"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
)

func TestAVolunteerOffersARoomWithoutEnteringHerDetailsAgain(t *testing.T) {
	s := smallscheme.New(t)
	vera := s.Join("Vera Volunteer", "RA2", core.RoleVolunteer)
	s.Do(vera, amend.SetContact{Email: new("vera@example.org")})
	s.Do(s.Founder, pack.SetWords{Org: "RA2", Topic: "mailbox", Text: "rooms@example.org"})
	desk, b := s.Desk(vera), &backend{}
	desk.Put(firstrun.NewMemberOffer(desk, vera.Store, b))
	postcode := uitest.All[*xwidget.TextField](desk.Window().Content())[0]
	postcode.SetText("GU2 7XX")
	postcode.OnChanged("GU2 7XX")
	press(t, desk.Window(), "Continue")
	for label, answer := range map[string]string{"Address": "4 Invented Road", "Adults in the home": "2", "Children in the home": "0"} {
		field := uitest.Find(desk.Page(), func(f *xwidget.Field) bool { return f.Label == label })
		field.Control.(interface{ SetText(string) }).SetText(answer)
	}
	uitest.Picture(t, desk, "offer-questions")
	for _, button := range []string{"Write the email", "Open in your email program"} {
		press(t, desk.Window(), button)
	}
	expect.Contains(t, b.link.String(), "mailto:rooms@example.org")
	for _, answer := range []string{"Vera Volunteer", "vera@example.org", "A spare room", "GU2 7XX", "Children in the home: 0"} {
		expect.Contains(t, b.link.Query().Get("body"), answer)
	}
}
