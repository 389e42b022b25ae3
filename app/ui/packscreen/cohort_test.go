package packscreen_test

import (
	"context"
	"os"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/packscreen"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/pack"
)

// cohort has two people at the user's trust, and a third at another.
type cohort struct{ fake }

func (cohort) Arrivals(context.Context, m.ArrivalFilter) ([]m.ArrivalRow, error) {
	return []m.ArrivalRow{{Arrival: m.ID{1}}}, nil
}

func (c cohort) ArrivalDetail(ctx context.Context, id m.ID) (m.ArrivalDetail, error) {
	a, err := c.fake.ArrivalDetail(ctx, id)
	a.Arrival, a.Name = id, map[m.ID]string{{1}: "Anjali Menon", {2}: "Kofi Ansah"}[id]
	a.Email = map[m.ID]string{{1}: "anjali@example.org"}[id]
	return a, err
}

func (c cohort) Journey(ctx context.Context, id m.ID) (m.Journey, error) {
	j, err := c.fake.Journey(ctx, id)
	j.Arrival, j.Org, j.Leads = id, "RTK", id != m.ID{3}
	return j, err
}

func TestSelectedPeoplesPacksGoIntoOneFolder(t *testing.T) {
	d := uitest.New(t)
	d.Put(packscreen.NewCohort(d, cohort{}, ui.PacksFor([]m.ID{{1}, {2}, {3}, {1}})))
	uitest.Wants(t, d.Page(), "2 people · 0 complete", "Kofi Ansah", "First working day", "1 pack cannot be created")
	uitest.Press(t, d, "Email 2 packs")
	uitest.Wants(t, d.Page(), "1 with no email address", "1 person has no email address")
	expect.Len(t, d.Drafts("*"), 10)
	index, err := os.ReadFile(d.Drafts(pack.IndexName)[0])
	expect.NoError(t, err)
	expect.Contains(t, string(index), "arrival-pack-2026-12-20-kofi-ansah-020000.ics,Kofi Ansah")

	expect.Len(t, d.Done, 0, "saving ticks nothing")
	main := uitest.Find(d.Page(), func(b *xwidget.Button) bool { return b.Kind == xwidget.Primary })
	expect.Equal(t, main.Text, "Mark as sent")
	uitest.Press(t, d, "Mark as sent")
	expect.Len(t, d.Done[0].(m.Batch).Commands, 2)
	expect.Len(t, d.Drafts("*"), 0)
}

func TestWithoutASelectionEveryoneDueIsListed(t *testing.T) {
	d := uitest.New(t)
	d.Put(packscreen.NewCohort(d, cohort{}, ui.To(ui.PagePacks)))
	uitest.Wants(t, d.Page(), "Anjali Menon", "Email 1 pack")
}

func TestWhatManyPacksLackIsAddedForThemAll(t *testing.T) {
	d := uitest.New(t)
	d.Put(packscreen.NewCohort(d, cohort{}, ui.PacksFor([]m.ID{{1}, {2}})))
	uitest.Wants(t, d.Page(), "2 packs have no first working day")
	uitest.Find(d.Page(), func(l *xwidget.Link) bool { return l.Text == "View in Arrivals" }).Tapped(nil)
	expect.Equal(t, d.Routes[0].People(), []m.ID{{1}, {2}})
	expect.Equal(t, d.Routes[0].Get("month"), "2026-12-01")
}

func TestPacksThatHaveBeenSentAreLeftOutUnlessPlansHaveChanged(t *testing.T) {
	for changed, want := range map[string]string{"": "have all been sent", "the flight has changed": "Email 1 pack"} {
		d := uitest.New(t)
		d.Put(packscreen.NewCohort(d, cohort{fake{changed: changed}}, ui.PacksFor([]m.ID{{1}}).SetFlag("unsent", true)))
		uitest.Wants(t, d.Page(), want)
	}
}

func TestPacksFromRequestsSayWhoIsLeftOut(t *testing.T) {
	d := uitest.New(t)
	d.Put(packscreen.NewCohort(d, cohort{}, ui.PacksFor([]m.ID{{2}}).SetFlag("unsent", true)))
	uitest.Wants(t, d.Page(), "1 future arrival is not listed because they do not have a bed yet.")
}
