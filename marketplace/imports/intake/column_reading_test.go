package intake_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// TestSheets reads lists as agencies, trusts, hosts and universities make them. Each has a golden file with a line for
// each column, row and refusal.
func TestSheets(t *testing.T) {
	files, err := filepath.Glob("testdata/sheets/*.want")
	if err != nil || len(files) == 0 {
		t.Fatalf("there are %d sheets: %v", len(files), err)
	}
	for _, f := range files {
		name := strings.TrimSuffix(filepath.Base(f), ".want")
		t.Run(name, func(t *testing.T) {
			want, err := os.ReadFile(f)
			if err != nil {
				t.Fatal(err)
			}
			data, err := os.ReadFile(strings.TrimSuffix(f, ".want") + ".csv")
			if err != nil {
				t.Fatal(err)
			}
			if got := understood(t, name+".csv", data); got != string(want) {
				t.Errorf("it is read as\n%s\nnot\n%s", got, want)
			}
		})
	}
}

// understood is what a list comes to, in words. The first word of its name is the kind of list.
func understood(t *testing.T, name string, data []byte) string {
	t.Helper()
	ref, err := assets.Builtin()
	if err != nil {
		t.Fatal(err)
	}
	w := markettest.NewWorldWith(t, markettest.Options{Founding: func(f *rooms.SystemFounding) {
		for _, o := range ref.Organisations() {
			if o.Until.IsZero() && !slices.ContainsFunc(f.Orgs, func(r members.RecordOrganisation) bool { return r.Code == o.Code }) {
				f.Orgs = append(f.Orgs, members.RecordOrganisation{Code: o.Code, Name: o.Name, Type: core.OrgTrust})
			}
		}
	}})
	answers := intake.Answers{Org: "RA2", Today: time.Date(2026, time.December, 20, 9, 0, 0, 0, time.UTC)}
	kind, _, _ := strings.Cut(name, "-")
	columns := map[string][]intake.Column{"arrivals": intake.ArrivalColumns, "rooms": intake.RoomColumns, "offers": intake.OfferColumns}[kind]
	table, err := intake.ReadList(name, data, "", columns)
	if err != nil {
		t.Fatal(err)
	}
	var p *intake.Plan
	switch kind {
	case "arrivals":
		o := intake.ArrivalsBy(ref)
		o.Answers = answers
		p, err = intake.PlanArrivals(context.Background(), storeOf(w), table, o)
	case "rooms":
		o := intake.RoomsBy(ref)
		o.Answers = answers
		p, err = planInHomes(context.Background(), storeOf(w), table, o)
	case "offers":
		_, s, members := withVolunteers(t)
		o := intake.OffersBy(ref, members)
		o.Answers = answers
		p, err = intake.PlanOffers(context.Background(), s, table, o)
	}
	if err != nil {
		t.Fatal(err)
	}
	return told(table, p)
}

func told(table *intake.Table, p *intake.Plan) string {
	var b strings.Builder
	for _, c := range p.Reading.Columns {
		if c.Field != "" {
			mark := ""
			if !c.Sure {
				mark = "?"
			}
			fmt.Fprintf(&b, "%s = %s%s\n", c.Heading, c.Field, mark)
		}
	}
	for _, l := range table.LeftOut {
		fmt.Fprintf(&b, "line %d left out: %s\n", l.Line, l.Why)
	}
	for _, c := range p.Commands {
		fmt.Fprintln(&b, strings.Join(wordsOf(c), " | "))
	}
	for _, r := range p.Rejected {
		fmt.Fprintf(&b, "line %d refused: %s\n", r.Line, r.Reason)
	}
	return b.String()
}

func wordsOf(c command.Command) (words []string) {
	say := func(label, value string) {
		if value != "" && value != "0" && value != "[]" {
			words = append(words, strings.TrimSpace(label+" "+strings.ReplaceAll(value, "\n", " / ")))
		}
	}
	switch c := c.(type) {
	case imports.ImportArrival:
		f, who := c.Facts, c.Personal
		say("", who.Given+" + "+who.Family)
		say("", f.Org)
		say("at", f.Site)
		say("", f.Group)
		say("", f.At.Time().In(core.London).Format("2006-01-02 15:04"))
		say("", f.Airport)
		say("", who.Flight)
		say("nights", fmt.Sprint(f.Nights))
		say("needs", strings.Join(f.Needs.Names(), ","))
		say("speaks", strings.Join(f.Languages, ","))
		say("", who.Email)
		say("", who.Phone)
		say("ref", who.Reference)
		say("note", who.Note)
	case imports.ImportRoom:
		f := c.Facts
		say("ref", c.Reference)
		say("", c.Words.Title)
		say("", f.HostOrg)
		say("", f.Outcode+" in "+f.Area)
		say("", c.Week.String())
		say("bed", fmt.Sprint(f.Bed))
		say("bathroom", fmt.Sprint(f.Bathroom))
		say("guests", fmt.Sprint(f.Guests))
		say("from", fmt.Sprint(f.MinNights))
		say("to", fmt.Sprint(f.MaxNights))
		say("with", strings.Join(f.Features.Names(), ","))
		say("", c.Words.Description)
	case imports.ImportOffer:
		f := c.Facts
		say("", f.Kind.String())
		say("", f.Org)
		say("days", fmt.Sprintf("%07b", f.Days))
		say("for", fmt.Sprint(f.Capacity))
		say("speaks", strings.Join(f.Languages, ","))
		say("in", strings.Join(f.Outcodes, ","))
		say("at", strings.Join(f.Airports, ","))
		say("from", f.From.String())
		say("until", f.Until.String())
		say("note", c.Note)
	}
	return words
}
