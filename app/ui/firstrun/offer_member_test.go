package firstrun_test

import (
	"context"
	"net/url"
	"testing"
	"time"

	"settle.example/settle/app/ui/firstrun"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/signup"
)

// trustScheme knows a member's contact details, and keeps the email that they write.
type trustScheme struct {
	now    time.Time
	opened *url.URL
}

func (*trustScheme) Scheme() signup.Scheme { return signup.Scheme{} }
func (s *trustScheme) Now() time.Time      { return s.now }
func (s *trustScheme) OpenLink(link *url.URL) error {
	s.opened = link
	return nil
}

func (*trustScheme) Contact(context.Context, marketplace.ID) (marketplace.ContactDetails, error) {
	return marketplace.ContactDetails{Email: "vera@example.org"}, nil
}

func (*trustScheme) Words(_ context.Context, org string) (marketplace.Words, error) {
	mailbox := marketplace.WordsSet{Org: org, Topic: "mailbox", Language: marketplace.English}
	return marketplace.Words{{WordsSet: mailbox, Text: "rooms@example.org"}}, nil
}

func TestAVolunteerOffersARoomWithoutEnteringHerDetailsAgain(t *testing.T) {
	desk := uitest.New(t)
	desk.Person.Roles = marketplace.RoleVolunteer
	scheme := &trustScheme{now: desk.Now()}
	desk.Put(firstrun.NewMemberOffer(desk, scheme, scheme))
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
	expect.Contains(t, scheme.opened.String(), "mailto:rooms@example.org")
	for _, answer := range []string{desk.Person.Name, "vera@example.org", "A spare room", "GU2 7XX", "Children in the home: 0"} {
		expect.Contains(t, scheme.opened.Query().Get("body"), answer)
	}
}
