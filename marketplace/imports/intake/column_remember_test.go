package intake_test

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/imports/intake"
)

// TestTheNextListOfTheSameMakeIsReadAlike: also with its columns in another order, and with the order of its dates open.
func TestTheNextListOfTheSameMakeIsReadAlike(t *testing.T) {
	_, m := newMachine(t)
	ctx := context.Background()
	first := read(t, "Person,Lands,Other lands,Who pays\nAda Okafor,01/25/2027,01/26/2027,Trust\n")
	a := intake.Answers{All: map[string]string{"profession": "Nurse"}}
	r := intake.Understand(first, intake.ArrivalColumns, a)
	r.Choose(first, 1, "")
	r.Choose(first, 2, "arrival_local")
	if err := intake.Remember(ctx, m, "arrivals", first, intake.Describe(first, r.Mapping, a), a); err != nil {
		t.Fatal(err)
	}
	for _, cell := range []string{"Ada", "2027", "Trust"} {
		if strings.Contains(m.kept["import.choices"], cell) {
			t.Errorf("the settings hold the cell %s: %s", cell, m.kept["import.choices"])
		}
	}
	next := read(t, "Who pays,Other lands,Person,Lands\nTrust,02/03/2027,Ben Mensah,02/04/2027\n")
	r, with, ok, err := intake.Remembered(ctx, m, "arrivals", next, intake.Answers{Org: "RA2"})
	if err != nil || !ok {
		t.Fatalf("it is not remembered: %v", err)
	}
	i, ok := r.Mapping["arrival_local"]
	expect.Equal(t, ok, true)
	expect.Equal(t, i, 1)
	expect.Equal(t, r.Order, written.MonthFirst)
	expect.Equal(t, with.All["profession"], "Nurse")
	expect.Equal(t, with.Org, "RA2")
	for _, other := range []*intake.Table{read(t, "Person,Lands\nAda,01/02/2027\n"), next} {
		what := "arrivals"
		if other == next {
			what = "rooms"
		}
		if _, _, ok, err := intake.Remembered(ctx, m, what, other, a); ok || err != nil {
			t.Errorf("%v is taken for the same make: %v", other.Header, err)
		}
	}
	for i := range 60 {
		table := read(t, fmt.Sprintf("Name,Arrival,Column %d%s\nAda,01/02/2027,x\n", i, strings.Repeat("z", 190)))
		if err := intake.Remember(ctx, m, "arrivals", table, intake.Understand(table, intake.ArrivalColumns, a), a); err != nil {
			t.Fatal(err)
		}
	}
	if n := strings.Count(m.kept["import.choices"], `"make"`); n != 50 {
		t.Errorf("%d are kept", n)
	}
}

// TestRefusedTextStaysText: a telephone number and a note that begin like a formula are text in a spreadsheet, and the same
// when the file comes back.
func TestRefusedTextStaysText(t *testing.T) {
	_, m := newMachine(t)
	const list = "ref,given_name,family_name,phone,note,arrival_local,profession,trust_ods\nA1,Ada,Okafor,+44 7700 900123,=SUM(1),soon,nurse,RA2\n"
	p, err := intake.PlanArrivals(context.Background(), m, read(t, list), arrivalOptions())
	expect.NoError(t, err)
	expect.Len(t, p.Rejected, 1)
	var b bytes.Buffer
	if err := p.WriteRejects(&b); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(b.String(), ",'+44 7700 900123,'=SUM(1),") {
		t.Errorf("it is written\n%s", b.String())
	}
	p, err = intake.PlanArrivals(context.Background(), m, read(t, strings.Replace(b.String(), "soon", "2027-01-14", 1)), arrivalOptions())
	expect.NoError(t, err)
	expect.Equal(t, p.New, 1)
	apply(t, m, p)
	known, err := m.KnownArrivals(context.Background())
	expect.NoError(t, err)
	expect.Equal(t, known[0].Personal.Phone, "+44 7700 900123")
	expect.Equal(t, known[0].Personal.Note, "=SUM(1)")
}
