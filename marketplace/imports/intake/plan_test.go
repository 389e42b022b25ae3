package intake_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rooms"
)

// An office imports lists on 20 December 2026.
type office struct {
	ref      *assets.Reference
	store    intake.Store
	arrivals intake.ArrivalOptions
	rooms    intake.RoomOptions
	offers   intake.OfferOptions
	answers  intake.Answers
}

func newOffice(t testing.TB) *office {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	w, _, members := withVolunteers(t)
	today := time.Date(2026, time.December, 20, 9, 0, 0, 0, time.UTC)
	return &office{
		ref,
		storeOf(w),
		intake.ArrivalsBy(ref), intake.RoomsBy(ref), intake.OffersBy(ref, members),
		intake.Answers{Org: "RA2", Today: today},
	}
}

func (o *office) plan(t *testing.T, kind string, data []byte) (*intake.Plan, error) {
	table, err := intake.ReadList("list", data, "", map[string][]intake.Column{
		"arrivals": intake.ArrivalColumns, "rooms": intake.RoomColumns, "offers": intake.OfferColumns, "unavailable": intake.UnavailableColumns,
	}[kind])
	if err != nil {
		return nil, err
	}
	switch kind {
	case "arrivals":
		options := o.arrivals
		options.Answers = o.answers
		return intake.PlanArrivals(t.Context(), o.store, table, options)
	case "offers":
		options := o.offers
		options.Answers = o.answers
		return intake.PlanOffers(t.Context(), o.store, table, options)
	}
	options := o.rooms
	if options.Answers = o.answers; kind == "unavailable" {
		options.Unavailable, table = table, read(t, "Ref,Postcode,Rent pw\nQ1,GU2,90\n")
	}
	return planInHomes(t.Context(), o.store, table, options)
}

// outcome returns the records that a list gives, in short, and all that the import says.
func (o *office) outcome(t *testing.T, kind string, data []byte) (records []string, said string) {
	if kind == "steps" {
		return o.steps(t, data)
	}
	p, err := o.plan(t, kind, data)
	if err != nil {
		return nil, err.Error()
	}
	for _, c := range p.Commands {
		records = append(records, strings.Join(strings.Fields(inShort(c)), " "))
	}
	return records, fmt.Sprint(p.Refusals(), p.Notes())
}

func inShort(c command.Command) (s string) {
	unless := func(usual string, value any) {
		if text := fmt.Sprint(value); text != usual {
			s += " " + text
		}
	}
	switch c := c.(type) {
	case imports.ImportArrival:
		p, f := c.Personal, c.Facts
		s = fmt.Sprintln(p.Given+"+"+p.Family, f.At.Time().In(core.London).Format("2006-01-02 15:04"), f.Airport, p.Terminal, p.Email)
		unless("RA2", f.Org)
		unless("0", f.Nights)
		unless(core.Pence(0).String(), f.Budget)
	case imports.ImportRoom:
		for _, r := range c.Unavailable {
			s += fmt.Sprintln(r.From, r.To)
		}
		if s == "" {
			s = fmt.Sprintln(c.Facts.Outcode, c.Week, c.Safety, strings.Join(c.Facts.Features.Names(), ","))
		}
		unless("RA2", c.Facts.HostOrg)
		unless("0", c.Facts.MinNights)
	case imports.ImportOffer:
		s = fmt.Sprintln(c.Facts.Kind, c.Facts.From, c.Facts.Until)
	}
	return s
}

func (o *office) steps(t *testing.T, data []byte) (records []string, said string) {
	path, builtin := filepath.Join(t.TempDir(), "steps"), arrivals.BuiltinTemplate()
	expect.NoError(t, os.WriteFile(path, data, 0o600))
	steps, notes, err := intake.ReadSteps(path, arrivals.Steps{Org: "RA2", Template: builtin, Base: builtin}, o.ref)
	for _, s := range steps {
		if builtin.Step(s.Key).Key == "" {
			records = append(records, fmt.Sprint(s.Days, " ", s.From))
		}
	}
	return records, fmt.Sprint(notes, err)
}

// TestRules imports the small lists in testdata/rules, which empty lines separate. After a list, each "= " line is a
// record that it must give and each "! " line something that the import must say. {a|b} tries the list with a and with b.
func TestRules(t *testing.T) {
	o := newOffice(t)
	for _, kind := range []string{"arrivals", "rooms", "unavailable", "offers", "steps"} {
		text, err := os.ReadFile("testdata/rules/" + kind + ".txt")
		expect.NoError(t, err)
		for block := range strings.SplitSeq(strings.ReplaceAll(string(text), "\r", ""), "\n\n") {
			name, block, _ := strings.Cut(block, "\n")
			for _, example := range expand(block) {
				t.Run(kind+"/"+name[2:], func(t *testing.T) { o.try(t, kind, example) })
			}
		}
	}
}

func expand(text string) (all []string) {
	before, rest, ok := strings.Cut(text, "{")
	if !ok {
		return []string{text}
	}
	choices, after, _ := strings.Cut(rest, "}")
	for choice := range strings.SplitSeq(choices, "|") {
		all = append(all, expand(before+choice+after)...)
	}
	return all
}

func (o *office) try(t *testing.T, kind, example string) {
	var list []byte
	var want, says []string
	for line := range strings.SplitSeq(example, "\n") {
		if record, ok := strings.CutPrefix(line, "= "); ok {
			want = append(want, record)
		} else if words, ok := strings.CutPrefix(line, "! "); ok {
			says = append(says, words)
		} else {
			list = append(list, line+"\n"...)
		}
	}
	got, said := o.outcome(t, kind, list)
	if fmt.Sprint(got) != fmt.Sprint(want) {
		t.Fatalf("%q gives %q, want %q\n%s", list, got, want, said)
	}
	for _, words := range says {
		expect.Contains(t, said, words, string(list))
	}
}

func TestAListWithoutYearsNeverMovesALanding(t *testing.T) {
	o := newOffice(t)
	list := []byte("Name,Arrival date,Start date,Leaving date\nMina Rao,23-Dec,4-Jan,1-Feb\nTayo Oni,9-Feb,15-Feb,1-Apr\n")
	p, err := o.plan(t, "arrivals", list)
	expect.NoError(t, err)
	_, err = p.Apply(t.Context(), o.store, nil)
	expect.NoError(t, err)
	for range 14 {
		o.answers.Today = o.answers.Today.AddDate(0, 1, 0)
		p, err := o.plan(t, "arrivals", list)
		expect.NoError(t, err)
		expect.Equal(t, p.Result(), intake.Result{Unchanged: 2}, o.answers.Today)
	}
}

func TestThePlanKnowsThatNoCapIsInForce(t *testing.T) {
	const list = "ref,host_org,outcode,lat,lon,rental_area,rent_week\nQ1,RA2,GU2,51,-1,Guildford,900\n"
	for days, want := range map[core.Date]bool{0: false, 30: true} {
		w := markettest.NewWorldWith(t, markettest.Options{Founding: func(f *rooms.SystemFounding) { f.Cap.From += days }})
		p := planRooms(t, storeOf(w), list, intake.RoomOptions{})
		expect.Len(t, p.Rejected, 1)
		expect.Equal(t, p.NoCap, want)
	}
}

func TestOnlyARoomNumberGoesIntoATitle(t *testing.T) {
	o := newOffice(t)
	for _, c := range []struct{ heading, ref, title string }{
		{"Room No.", "C4", "Room C4, GU2"},
		{"Room", "2.14", "Room 2.14, GU2"},
		{"Room number", "Room 7b", "Room 7b, GU2"},
		{"Room number", "12 Elm Road", "Room, GU2"},
		{"Room number", "GU27JG", "Room, GU2"},
		{"Room number", "Jo 1", "Room, GU2"},
		{"Ref", "C4", "Room, GU2"},
	} {
		p, err := o.plan(t, "rooms", []byte(c.heading+",Postcode,Rent pw\n"+c.ref+",GU2,90\n"))
		expect.NoError(t, err)
		expect.Equal(t, p.Commands[0].(imports.ImportRoom).Title(), c.title, c)
	}
}

func TestAnUnknownStatusNeverLeavesAnArrivalOut(t *testing.T) {
	o := newOffice(t)
	o.answers.All = map[string]string{intake.AskMarked: intake.MarkedSkip}
	list := "Name,Arrival date,Status\nMina Rao,18/02/2027,Stage 4\nTayo Oni,18/02/2027,Flight booked\n"
	records, said := o.outcome(t, "arrivals", []byte(list))
	expect.Len(t, records, 2)
	expect.Contains(t, said, "Stage 4")
	expect.Lacks(t, said, "Flight booked")
}
