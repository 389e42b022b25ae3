package signup

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"settle.example/settle/assets"
	"settle.example/settle/internal/email"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// The email's questions are the headings of a sign-up form. Emails outlive versions, so never reword one.
const (
	askName      = "Your full name"
	askEmail     = "Work email"
	askPhone     = "Mobile"
	askTrust     = "Trust"
	askHelp      = "How can you help?"
	askAddress   = "Address"
	askPostcode  = "Postcode"
	askRent      = "Weekly rent"
	askIncludes  = "Rent includes"
	askAdults    = "Adults in the home"
	askChildren  = "Children in the home"
	askWomen     = "Women guests only"
	askFrom      = "Room available from"
	askUntil     = "Room available until"
	askSubmitted = "Submitted" // so that the latest offer counts, in whatever order they are pasted

	firstLine = "Start of offer for Settle"
	lastLine  = "End of offer for Settle" // shows that nothing was cut off

	leadAdvice = "To add this offer to Settle, a lead copies this email, goes to People, then Approvals, and selects Paste an offer."
)

// SpareRoom is the answer that offers a room.
const SpareRoom = "A spare room"

// MaxAnswer is the most characters in a typed answer. It keeps the email short enough for a mailto link.
const MaxAnswer = 120

// Offer is what one person offers.
type Offer struct {
	Name, Email, Phone string
	Trust              string // its name
	Help               []core.OfferKind
	Postcode           string // optional without a room

	Room        bool
	Address     string // optional
	Week        core.Pence
	From, Until core.Date // the first night and the day of leaving; both optional

	Bills            bool // the rent includes them
	Adults, Children int  // who live in the home; optional
}

// Problems says what is wrong with the offer, by field: name, email, phone, trust, help, postcode, address, rent and until.
func (o Offer) Problems(ref *assets.Reference, today core.Date) map[string]string {
	problems := map[string]string{}
	note := func(field string, wrong bool, sentence string) {
		if wrong && problems[field] == "" {
			problems[field] = sentence
		}
	}
	for field, text := range map[string]string{"name": o.Name, "phone": o.Phone, "trust": o.Trust, "address": o.Address} {
		note(field, len([]rune(text)) > MaxAnswer, "This answer is too long. Use 120 characters or fewer.")
	}
	email, err := members.CheckEmail(o.Email)
	note("name", plainAnswerLine(o.Name) == "", "Enter your name.")
	note("email", err != nil || email == "", "Enter your email address, like name@example.org.")
	note("phone", plainAnswerLine(o.Phone) != "" && !isPhone(o.Phone), "Enter a phone number, like 07700 900123.")
	note("trust", plainAnswerLine(o.Trust) == "", "Enter the trust that you work for.")
	note("help", !o.Room && len(o.Help) == 0, "Select a room or at least one type of help.")
	if !o.Room {
		_, _, ok := written.Postcode(o.Postcode)
		note("postcode", plainAnswerLine(o.Postcode) != "" && !ok, enterPostcode)
		return problems
	}
	if _, err := EstimateFor(ref, o.Postcode, today); err != nil {
		problems["postcode"] = core.Sentence(err)
	}
	note("rent", o.Week <= 0, "Enter the weekly rent.")
	note("until", !o.Until.IsZero() && o.Until <= max(o.From, today), "The end date must be in the future, and after the start date.")
	return problems
}

func isPhone(text string) bool {
	digits := strings.Map(func(c rune) rune {
		if c < '0' || c > '9' {
			return -1
		}
		return c
	}, text)
	return len(digits) >= 10 && written.WithoutMistyped(text) == text
}

// plainAnswerLine puts an answer on one line, without the marks that [ReadOffers] gives a meaning.
func plainAnswerLine(text string) string {
	text = strings.Join(strings.FieldsFunc(text, func(c rune) bool {
		return unicode.IsSpace(c) || unicode.IsControl(c) || strings.ContainsRune(":<>|", c)
	}), " ")
	text = question.ReplaceAllStringFunc(text, func(q string) string { return strings.ReplaceAll(q, "?", "") })
	return marker.ReplaceAllStringFunc(text, func(line string) string { return strings.ReplaceAll(line, " ", "-") })
}

// Email is an offer, ready to send.
type Email struct{ To, Subject, Body string }

// EmailTo writes the offer to a scheme. Its own text is ASCII, because some mail programs garble anything else in a link.
func (o Offer) EmailTo(s Scheme, now time.Time) Email {
	what, help := "help", []string{}
	if o.Room {
		what, help = "a room", []string{SpareRoom}
	}
	if o.Room && len(o.Help) > 0 {
		what = "a room and help"
	}
	for _, kind := range o.Help {
		help = append(help, kind.Label())
	}
	postcode, _ := assets.NormalisePostcode(o.Postcode)
	answers := [][2]string{
		{askName, o.Name},
		{askEmail, o.Email},
		{askPhone, o.Phone},
		{askTrust, o.Trust},
		{askHelp, strings.Join(help, "; ")},
		{askPostcode, cmp.Or(postcode, strings.ToUpper(o.Postcode))},
	}
	if o.Room {
		answers = append(answers, [][2]string{
			{askAddress, o.Address}, {askRent, strings.TrimPrefix(o.Week.String(), "£")}, {askFrom, day(o.From)}, {askUntil, day(o.Until)},
		}...)
		answers = append(answers, [2]string{askIncludes, map[bool]string{true: "Bills", false: "No bills"}[o.Bills]})
		if o.Adults > 0 {
			answers = append(answers, [][2]string{{askAdults, strconv.Itoa(o.Adults)}, {askChildren, strconv.Itoa(o.Children)}}...)
		}
	}
	lines := []string{"Hello,", "", "I would like to offer " + what + " to colleagues from overseas.", "", firstLine}
	for _, a := range answers {
		if text := plainAnswerLine(a[1]); text != "" {
			lines = append(lines, strings.Replace(a[0]+": ", "?:", "?", 1)+text)
		}
	}
	lines = slices.Concat(lines, []string{
		askSubmitted + ": " + now.In(core.London).Format("2 January 2006 15:04:05"), lastLine, "",
		leadAdvice, "",
	})
	return Email{To: s.Email, Subject: "Offer of " + what + " from " + plainAnswerLine(o.Name), Body: strings.Join(lines, "\n")}
}

func day(d core.Date) string {
	if d.IsZero() {
		return ""
	}
	return d.Long()
}

// Link returns a mailto link (RFC 6068).
func (e Email) Link() *url.URL {
	link, _ := url.Parse(email.MailtoLink(e.To, e.Subject, e.Body)) // every part is escaped
	return link
}

// IsHelpQuestion reports whether a heading is the question whose answer says what someone offers.
func IsHelpQuestion(heading string) bool { return heading == askHelp }
