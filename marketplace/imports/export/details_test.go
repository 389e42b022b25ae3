package export_test

import (
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/history"
	"settle.example/settle/marketplace/imports/export"
	"settle.example/settle/marketplace/imports/intake"
)

// These tests find the fields of Personal and ArrivalFacts by reflection, so they fail if a new one is forgotten anywhere.
// docs/contributing/recipes.md says where to add it.

// samples are the values of the details for which any text will not do.
var samples = map[string]any{
	"Org": "RTP", "Site": "RA201", "Group": "midwife", "Route": core.RouteReturning, "At": core.InstantOf(march.AddDate(0, 1, 3)),
	"Airport": "LGW", "Nights": 42, "Needs": core.Needs(1), "Budget": core.Pence(123_00), "Languages": []string{"ml", "fil"},
	"Email": "ada@example.org", "Phone": "07700 900123", "Flight": "AI 131", "Terminal": "2",
	"TaxiPhone": "01632 960160", "MetByPhone": "07700 900456", "WomensRoom": guests.WomensRoomYes,
	"BuddyPhone": "07700 900457", "MentorPhone": "07700 900458",
}

// required are the details that no record can be without.
var required = []string{"Given", "Family", "Org", "Group", "At"}

// detail is one field, with 2 records that differ only in it.
type detail struct {
	name          string
	with, without arrivals.ArrivalSeen
}

func (d detail) in(record *arrivals.ArrivalSeen) reflect.Value {
	if field := reflect.ValueOf(&record.Personal).Elem().FieldByName(d.name); field.IsValid() {
		return field
	}
	return reflect.ValueOf(&record.Facts).Elem().FieldByName(d.name)
}

func (d detail) expectIn(t *testing.T, got arrivals.ArrivalSeen, advice string) {
	t.Helper()
	expect.Equal(t, d.in(&got).Interface(), d.in(&d.with).Interface(), advice)
}

func everyDetail(t *testing.T) (all []detail) {
	usual := arrivals.ArrivalSeen{
		Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(march.AddDate(0, 1, 0)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Ada", Family: "Osei"},
	}
	for _, field := range slices.Concat(reflect.VisibleFields(reflect.TypeFor[core.Personal]()), reflect.VisibleFields(reflect.TypeFor[core.ArrivalFacts]())) {
		d := detail{name: field.Name, without: usual}
		switch field.Name {
		case "Import": // a key, and not a detail
			continue
		case "TaxiPhone", "TaxiFare":
			d.without.Personal.Taxi = "Wey Cars"
		case "MetByPhone":
			d.without.Personal.MetBy = "Jo Marsh"
		case "BuddyPhone", "MentorPhone":
			d.without.Personal.Buddy, d.without.Personal.Mentor = "Liza Cruz", "Mona Reed"
		}
		sample, listed := samples[field.Name]
		if !listed {
			sample = "Bramble"
		}
		if reflect.TypeOf(sample) != field.Type {
			t.Fatalf("add a %s to samples for %s", field.Type, field.Name)
		}
		d.with = d.without
		d.in(&d.with).Set(reflect.ValueOf(sample))
		if !slices.Contains(required, field.Name) {
			d.in(&d.without).SetZero()
		}
		all = append(all, d)
	}
	return all
}

func (s *system) record(r arrivals.ArrivalSeen) core.ID {
	return s.do(arrivals.RecordArrival{Facts: r.Facts, Personal: r.Personal}).Began[0]
}

// stored follows any merge to the record that stays.
func (s *system) stored(id core.ID) (r arrivals.ArrivalSeen) {
	expect.NoError(s.t, s.WithView(s.t.Context(), func(v command.View) error {
		kept := must(guests.RecordsOf(v, id))[0]
		opened := must(kept.Opened(v.Opened))
		r = arrivals.ArrivalSeen{Facts: kept.Facts.Unsealed(opened), Personal: guests.PersonalOf(opened)}
		return nil
	}))
	return r
}

func TestEveryDetailSurvivesMerging(t *testing.T) {
	s := found(t, march)
	for _, d := range everyDetail(t) {
		t.Run(d.name, func(t *testing.T) {
			for _, pair := range [][2]arrivals.ArrivalSeen{{d.with, d.without}, {d.without, d.with}} { // the later record usually wins
				merge := amend.SamePerson{Arrival: s.record(pair[0]), Other: s.record(pair[1]), Choices: &amend.MergeChoices{}}
				s.do(merge)
				if slices.Contains(required, d.name) || slices.Contains([]string{"MetByPhone", "BuddyPhone", "MentorPhone"}, d.name) { // which is chosen together with the name
					expect.Len(t, merge.Choices.Found, 1, "the user must hear that the records differ")
					continue
				}
				d.expectIn(t, s.stored(merge.Arrival), "add it to Texts in core/arrival.go, and mergedPersonal in amend/arrival_join_values.go")
			}
		})
	}
}

func TestHistoryShowsAChangeToEveryDetail(t *testing.T) {
	s := found(t, march)
	for _, d := range everyDetail(t) {
		t.Run(d.name, func(t *testing.T) {
			id := s.record(d.without)
			if d.name == "Org" {
				s.do(arrivals.MoveArrival{Arrival: id, Org: d.with.Facts.Org})
			} else {
				s.do(arrivals.ChangeArrival{Arrival: id, Facts: d.with.Facts, Personal: &d.with.Personal})
			}
			d.expectIn(t, s.stored(id), "add it to Texts in core/arrival.go")
			lines := must(history.OfGuest(t.Context(), s.Store, must(assets.Builtin()), id))
			expect.AtLeast(t, len(lines), 2, "add it to changedDetails in history/guest.go")
		})
	}
}

func TestEveryDetailSurvivesExportAndImport(t *testing.T) {
	old, fresh, folder := found(t, march), found(t, march), t.TempDir()
	details, exported := everyDetail(t), map[string]core.ID{}
	for _, d := range details {
		exported[d.name] = old.record(d.with)
	}
	must(export.Save(t.Context(), old.Store, folder, export.Options{Today: core.DateOf(march), Reference: must(assets.Builtin())}))
	file := string(must(os.ReadFile(filepath.Join(folder, "arrivals.csv"))))
	fresh.load(intake.Arrivals, "arrivals.csv", file)

	imported := map[string]arrivals.ArrivalSeen{}
	for _, row := range fresh.arrivals() {
		imported[row.Personal.Reference] = fresh.stored(row.Arrival)
	}
	expect.Len(t, fresh.arrivals(), len(details))
	for _, d := range details {
		if d.name == "Reference" { // an export uses the record's ID instead, so that it can update its own system
			continue
		}
		t.Run(d.name, func(t *testing.T) {
			d.expectIn(t, imported[exported[d.name].String()], "add it to readArrivals in lists.go, and to intake/arrivals_details.go")
		})
	}
	expect.Equal(t, old.load(intake.Arrivals, "arrivals.csv", file).Updated, 0, "an export changes nothing in its own system")
}
