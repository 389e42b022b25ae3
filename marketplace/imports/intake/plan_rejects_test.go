package intake_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/markettest"
)

func TestRejectsCanBeCorrected(t *testing.T) {
	w := markettest.NewWorld(t)
	s := storeOf(w)
	p := planRooms(t, s, strings.ReplaceAll(inventedRooms, ",", ";"), intake.RoomOptions{})
	apply(t, s, p)
	var b strings.Builder
	if err := p.WriteRejects(&b); err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(strings.TrimSpace(b.String()), "\n")
	if len(lines) != 4 || !strings.HasPrefix(lines[0], "\ufeffref;host_org;") || !strings.HasSuffix(lines[0], ";reason") ||
		!strings.HasPrefix(lines[2], "Q3;rxx;KT22 7AD;") || !strings.HasSuffix(lines[2], ";The rent is missing. Enter the weekly rent in pounds.") {
		t.Fatalf("the rejects are\n%s", b.String())
	}
	corrected := strings.NewReplacer(";117.72;", ";117.71;", "Walton;;", "Walton;120;").Replace(b.String())
	p = planRooms(t, s, corrected, intake.RoomOptions{})
	expect.Equal(t, apply(t, s, p), intake.Result{Accepted: 3})
	expect.Equal(t, p.New, 2)
	expect.Equal(t, p.Updated, 1)
	b.Reset()
	p = planRooms(t, s, strings.ReplaceAll(corrected, ";120;", ";1200;"), intake.RoomOptions{})
	if err := p.WriteRejects(&b); err != nil {
		t.Fatal(err)
	}
	if strings.Count(b.String(), "reason") != 1 || strings.Contains(b.String(), "The rent is missing") || !strings.Contains(b.String(), "over the rent cap for Walton") {
		t.Errorf("the reason of a second time does not replace that of the first:\n%s", b.String())
	}
}

func TestARejectedRowKeepsItsNumbers(t *testing.T) {
	o := newOffice(t)
	sheet := rawRow("Ref", "Postcode", "Weekly rent", "Sleeps") + rawRow(general("1.101"), "nowhere", general("95.125"), number("2.125"))
	p, err := o.plan(t, "rooms", rawBook(t, sheet, "0"))
	expect.NoError(t, err)
	var file bytes.Buffer
	expect.NoError(t, p.WriteRejects(&file))
	p, err = o.plan(t, "rooms", bytes.Replace(file.Bytes(), []byte("nowhere"), []byte("GU2"), 1))
	expect.NoError(t, err)
	expect.Len(t, p.Commands, 1)
	room := p.Commands[0].(imports.ImportRoom)
	expect.Equal(t, fmt.Sprint(room.Reference, " ", room.Week, " ", room.Facts.Guests), "1.101 £95.13 2")
}
