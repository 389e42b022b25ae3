package signup

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	qrcode "github.com/skip2/go-qrcode"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/signup/offering"
)

// span is some words in one style.
type span struct {
	Text, Link string
	Bold       bool
}

type paragraph []span

func regular(text string) span { return span{Text: text} }
func bold(text string) span    { return span{Text: text, Bold: true} }

type section struct {
	Heading    string
	Paragraphs []paragraph
}

type step struct{ Heading, Text string }

// appealContent is what all 3 formats say.
type appealContent struct {
	From, Title, Why string
	Earn, Sum, Basis string
	Example          paragraph
	Offer            Email
	Link             string   // opens Offer
	Code             [][]bool // the link's QR code, with its border
	How, Assurance   string
	Next             string
	Steps            []step
	Needs, Tax       section
	Help, Questions  paragraph
	SmallPrint       []string

	subject string
	made    time.Time
}

// exampleWeeks is the length of stay that earnings are shown for.
const exampleWeeks = 8

func (a Appeal) content() (*appealContent, error) {
	week, _ := a.cap.LimitWith(a.Area, core.IncludesBills)
	example := fmt.Sprintf("%s for %d weeks", pounds(week*exampleWeeks/10_00*10_00), exampleWeeks)
	c := &appealContent{
		From: cmp.Or(a.me.OrgName, a.trust), Title: "Do you have a spare room?",
		Why:  "Give a colleague from overseas a home for their first weeks here.",
		Earn: "You could earn up to", Sum: week.String(), Basis: a.basis(week),
		Example: paragraph{regular("That is about "), bold(example), regular(".")},
		Offer:   BlankRoom(a.Mailbox, a.trust),
		How:     "This opens an email with 6 short questions. You do not need an app.", Assurance: "You can still say no later.",
		Next: "What happens next", Steps: a.steps(), Needs: hostNeeds(), Tax: a.tax(week), Help: a.otherHelp(), Questions: a.questions(),
		SmallPrint: []string{
			strings.ReplaceAll(Privacy, "\n\n", " "),
			"Figures for " + a.today.Long() + ". This is not tax advice. " + rooms.StaleRuleNote(a.today, "rent_a_room_limit", "council_tax"),
		},
		made: a.today.Time(),
	}
	c.Link, c.subject = c.Offer.Link().String(), c.Title
	if a.me.Rehearsal {
		c.From, c.subject = "[Practice] "+c.From+" (a made-up appeal)", "[Practice] "+c.subject
	}
	code, err := qrcode.New(c.Link, qrcode.Low) // which has the largest squares
	if err != nil {
		return nil, fmt.Errorf("could not make the QR code: %w", err)
	}
	c.Code = code.Bitmap()
	return c, nil
}

func pounds(p core.Pence) string { return "£" + plural.Number(int(p/100)) }

func (a Appeal) basis(withBills core.Pence) string {
	text := "This is our rent cap for " + a.Area + ", with bills. "
	if without, _ := a.cap.LimitWith(a.Area, 0); without < withBills {
		text += "Without bills it is " + without.String() + ". "
	}
	return text + "Other areas have different caps. We cannot promise you a guest."
}

func (a Appeal) steps() []step {
	checks := "We talk to you about your room and answer your questions."
	if a.checks != 0 {
		checks = "We talk to you about your " + a.checks.Words() + "."
	}
	return []step{
		{"We contact you", checks},
		{"You choose", "We send you the dates and the rent. You accept or decline each request."},
		{"You are paid", whoPays(a.terms, a.whenPaid)},
	}
}

func whoPays(t core.PaymentTerms, monthly string) string {
	guest := strings.TrimSpace("pays you "+payment.Frequencies[t.When].Words) + "."
	if t.ViaTrust {
		guest = "pays us, and we pay you."
	}
	switch {
	case t.Payer == core.PayerUnset:
		return "Ask us who will pay the rent, and when, before you accept a guest."
	case t.Payer == core.PayerGuest && t.ViaTrust:
		return "Your guest usually " + guest + " " + monthly
	case t.Payer == core.PayerGuest:
		return "Your guest usually " + guest
	case t.Nights == 0:
		return "We usually pay for the whole stay. " + monthly
	}
	return "We usually pay for a colleague’s first " + plural.Of(t.Nights, "night") + ". " + monthly + " Then your guest " + guest
}

func hostNeeds() section {
	s := section{Heading: "What you need"}
	for _, need := range offering.NeededInAnyScheme() {
		s.Paragraphs = append(s.Paragraphs, paragraph{regular(need)})
	}
	return s
}

func (a Appeal) tax(week core.Pence) section {
	limit, shared := nights.RentARoomLimit(false, a.today), nights.RentARoomLimit(true, a.today)
	bills := "This includes money for bills."
	switch year := core.Rent(week, 365); {
	case year > limit:
		bills += " A full year at " + week.Week() + " is over the limit, so you would need to tell HMRC."
	case year > shared:
		bills += " A full year at " + week.Week() + " is only over the lower limit."
	}
	councilTax, _, _ := strings.Cut(rooms.RuleText(a.today, "council_tax"), ".")
	return section{"Will you pay tax?", []paragraph{
		{
			regular("The first "), bold(pounds(limit) + " in a tax year is tax-free"),
			regular(" for a furnished room in your main home. It is " + pounds(shared) + " if someone else also gets rent from your home."),
		},
		{regular(bills)},
		{regular(councilTax + ".")},
	}}
}

func (a Appeal) otherHelp() paragraph {
	offer := func(text string, kind core.OfferKind) span {
		return span{Text: text, Link: BlankHelp(a.Mailbox, a.trust, kind).Link().String()}
	}
	return paragraph{
		bold("No spare room?"), regular(" You could "), offer("meet someone at the airport", core.OfferPickup),
		regular(" or "), offer("be a buddy", core.OfferBuddy), regular("."),
	}
}

// helpWithoutLinks is for readers of paper or plain text, who only have the offer of a room.
func helpWithoutLinks() string {
	return fmt.Sprintf("In the offer email, change “%s” to “%s” or “%s”.", SpareRoom, core.OfferPickup.Label(), core.OfferBuddy.Label())
}

func (a Appeal) questions() paragraph {
	email := span{Text: a.Mailbox, Link: Email{To: a.Mailbox}.Link().String()}
	if a.Phone == "" {
		return paragraph{bold("Questions?"), regular(" Email " + a.me.Name + " at "), email, regular(".")}
	}
	digits := strings.NewReplacer("(0)", "", " ", "", "(", "", ")", "", "-", "").Replace(a.Phone)
	phone := span{Text: a.Phone, Link: "tel:" + digits}
	return paragraph{bold("Questions?"), regular(" Call " + a.me.Name + " on "), phone, regular(" or email "), email, regular(".")}
}
