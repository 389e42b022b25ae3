package capscreen_test

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/capscreen"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/rents"
)

// fake is policies and live rooms.
type fake struct {
	policies []marketplace.CapPolicy
	rooms    []marketplace.RoomRow
	asked    int
	err      error
	roomsErr error
}

func (f *fake) CapPolicies(context.Context) ([]marketplace.CapPolicy, error) {
	return f.policies, f.err
}

func (f *fake) CapPreview(_ context.Context, percent int, areas []marketplace.CapArea) (marketplace.CapPreview, error) {
	f.asked++
	p := marketplace.CapPreview{Live: len(f.rooms)}
	for _, a := range areas {
		n := 0
		for _, r := range f.rooms {
			if r.Area == a.Area && r.Week > a.Average*marketplace.Pence(percent)/100 {
				n++
			}
		}
		if n > 0 {
			p.Over += n
			p.In = append(p.In, marketplace.AreaCount{Area: a.Area, Rooms: n})
		}
	}
	slices.SortFunc(p.In, func(a, b marketplace.AreaCount) int { return cmp.Compare(b.Rooms, a.Rooms) })
	return p, f.roomsErr
}

var founded = marketplace.NewDate(2026, time.November, 1)

// policy is a version with the averages of the reference data.
func policy(t *testing.T, seq uint64, percent int, from marketplace.Date) marketplace.CapPolicy {
	t.Helper()
	ref, err := assets.Builtin()
	if err != nil {
		t.Fatal(err)
	}
	p := marketplace.CapPolicy{
		Cap: marketplace.Cap{Ref: marketplace.Ref{Seq: seq}, Percent: percent, From: from, Areas: map[string]marketplace.CapArea{}},
		By:  "Siân Rees", At: marketplace.InstantOf(time.Date(2026, 11, 1, 9, 0, 0, 0, time.UTC)),
		Source: "Local Housing Allowance, shared accommodation rate (Valuation Office Agency and DWP), times median over 30th percentile of the 2020 list of rents: an estimate.",
	}
	for _, area := range ref.Areas() {
		a, ok := ref.AreaRent(area, marketplace.NewDate(2025, time.April, 1).Time()) // the frozen allowance
		if !ok {
			continue
		}
		p.Areas[area] = marketplace.CapArea{
			Area: area, Average: marketplace.Pence(a.AverageWeekPence), Base: marketplace.Pence(a.LHAWeekPence), Percentile: a.Percentile,
			Sample: a.SampleSize, Effective: marketplace.NewDate(a.From.Date()), Factor: int(math.Round(a.Factor * 10000)),
		}
	}
	return p
}

// market is a cap in force, one to come and one before, with 1,205 live rooms.
func market(t *testing.T) *fake {
	next, now, before := policy(t, 3, 85, marketplace.NewDate(2027, time.April, 1)), policy(t, 2, 90, founded), policy(t, 1, 95, marketplace.NewDate(2025, time.April, 1))
	now.Now, now.Over = true, 4
	f := &fake{policies: []marketplace.CapPolicy{next, now, before}}
	for i := range 1205 {
		area := "Guildford"
		if i%5 == 0 {
			area = "Walton"
		}
		f.rooms = append(f.rooms, marketplace.RoomRow{Area: area, Week: marketplace.Pence(9000 + 3*i), State: marketplace.RoomLive})
	}
	return f
}

func open(t *testing.T, f *fake) (*uitest.Desk, ui.Screen) {
	t.Helper()
	d := uitest.New(t)
	s := capscreen.New(d, f, ui.To(ui.PageCap))
	d.Put(s)
	return d, s
}

func in[W fyne.CanvasObject](t *testing.T, o fyne.CanvasObject) W {
	t.Helper()
	found := uitest.Find(o, func(W) bool { return true })
	if fyne.CanvasObject(found) == fyne.CanvasObject(*new(W)) {
		t.Fatalf("there is no %T", found)
	}
	return found
}

// beside is a screen with the navigation's width taken off at its left, as it stands in the window.
type beside struct{ ui.Screen }

func (b beside) Content() fyne.CanvasObject {
	return xwidget.Stack(xwidget.NewSurface(look.ColorPage), xwidget.Inset(0, 0, 0, look.NavWidth, b.Screen.Content()))
}

func TestPictures(t *testing.T) {
	d := uitest.New(t)
	uitest.Shot(t, d, "cap", beside{capscreen.New(d, market(t), ui.To(ui.PageCap))})
	d.Put(capscreen.New(d, market(t), ui.To(ui.PageCap)))
	uitest.Press(t, d, "Change the cap")
	uitest.Shot(t, d, "cap-change", onDialog{d.Dialogs[0].Content})
}

// onDialog shows a dialog's content as wide as a dialog is.
type onDialog struct{ content fyne.CanvasObject }

func (o onDialog) Content() fyne.CanvasObject {
	return xwidget.Stack(xwidget.NewSurface(look.ColorCard), xwidget.NewScroll(xwidget.CentreColumn(512, o.content)))
}

func TestTheCapInForceStandsWithTheFiguresBehindIt(t *testing.T) {
	d, _ := open(t, market(t))
	page := d.Window().Content()
	uitest.Wants(t, page, "90% of each area’s average rent since 1 November 2026. A new cap starts on 1 April 2027.", "the rent must be lowered", "Newer average rents",
		"Set by Siân Rees on 1 November 2026.", "Upcoming", "Current")
	grid := in[*xwidget.Grid](t, page)
	found := false
	for i := range grid.Len() {
		if cells := grid.Cells(i); cells[0].Text == "Guildford" {
			found = true
			for j, want := range []string{"Guildford", "Estimated", "Sep 2023", "106", "£118.52", "1.1035", "£130.79", "£117.71"} {
				if cells[j].Text != want {
					t.Errorf("column %d is %q, want %q", j, cells[j].Text, want)
				}
			}
		}
	}
	if !found {
		t.Error("Guildford is not in the table")
	}
}

func TestAnotherVersionShowsItsAreas(t *testing.T) {
	d, s := open(t, market(t))
	uitest.Press(t, d, "View areas")
	uitest.Wants(t, d.Page(), "Rental areas (cap starting 1 April 2027)", "85%")
	s.(ui.Reloader).Reload(marketplace.Change{})
	uitest.Wants(t, d.Page(), "Rental areas (cap starting 1 April 2027)")
}

func TestAChangeIsPreviewedAndSet(t *testing.T) {
	f := market(t)
	d, _ := open(t, f)
	uitest.Press(t, d, "Change the cap")
	form := d.Dialogs[0].Content
	uitest.Wants(t, form, "Settle has checked 1,205 live rooms and found 225 over this cap (225 in Guildford). Hosts would need to lower these rents.")
	percent := in[*xwidget.NumberField](t, form)
	percent.SetValue(75)
	percent.OnChanged("75")
	uitest.Wants(t, form, "Settle has checked 1,205 live rooms and found 778 over this cap (748 in Guildford, 30 in Walton). Hosts would need to lower these rents.")
	percent.SetText("none")
	percent.OnChanged("none")
	uitest.Wants(t, form, "Enter a percentage from 1 to 100")
	set := func() { reviewAndSave(d) }
	set()
	expect.Len(t, d.Done, 0) // not without a percentage
	percent.SetValue(100)
	percent.OnChanged("100")
	set()
	c := d.Done[0].(*rents.Proposal).Cap
	expect.Equal(t, c.Percent, 100)
	expect.Equal(t, c.From, marketplace.NewDate(2026, 11, 21))
	expect.Len(t, c.Areas, len(f.policies[1].Areas))
	expect.Equal(t, c.Source, f.policies[1].Source)
	for _, a := range c.Areas {
		expect.Equal(t, a, f.policies[1].Areas[a.Area])
	}
	if !d.Dialogs[0].Closed || len(d.Toasts) != 1 {
		t.Errorf("closed %t, said %q", d.Dialogs[0].Closed, d.Toasts)
	}
	if f.asked != 4 {
		t.Errorf("it asked %d times what a cap means, want once for each that could be read and once to review", f.asked)
	}
}

func TestAnAverageIsEnteredByHand(t *testing.T) {
	f := market(t)
	d, _ := open(t, f)
	uitest.Press(t, d, "Change the cap")
	form := d.Dialogs[0].Content
	uitest.Lacks(t, form, "Guildford\n")
	which := in[*xwidget.Select](t, form)
	which.SetValue("own")
	which.OnChanged(xwidget.Option{Value: "own"})
	area := in[*xwidget.Lookup](t, form)
	area.OnChosen(area.Suggest("guild")[0])
	field := uitest.Find(form, func(f *xwidget.Field) bool { return f.Label == "Guildford" })
	if field == nil {
		t.Fatal("there is no field for Guildford")
	}
	money := field.Control.(*xwidget.MoneyField)
	money.SetText("")
	reviewAndSave(d)
	expect.Len(t, d.Done, 0)
	uitest.Wants(t, form, "enter its average rent")
	money.SetPence(14000)
	money.OnChanged("140")
	uitest.Wants(t, form, "4 in Guildford")
	reviewAndSave(d)
	uitest.Wants(t, form, "Enter the source")
	uitest.Find(form, func(f *xwidget.Field) bool { return f.Label == "Source of the figures" }).Control.(*xwidget.TextField).SetText("Survey")
	reviewAndSave(d)
	for _, a := range d.Done[0].(*rents.Proposal).Cap.Areas {
		want := f.policies[1].Areas[a.Area]
		if a.Area == "Guildford" {
			want = marketplace.CapArea{Area: "Guildford", Average: 14000}
		}
		expect.Equal(t, a, want, a.Area)
	}
}

func TestARefusalStaysInTheForm(t *testing.T) {
	for field, want := range map[string]string{"from": "A cap cannot begin in the past.", "": "Only a coordinator sets the cap."} {
		t.Run(want, func(t *testing.T) {
			d, _ := open(t, market(t))
			d.Do = func(marketplace.Command) (marketplace.Receipt, error) {
				return marketplace.Receipt{}, marketplace.Errorf(marketplace.Refused, "%s", want).On(field)
			}
			uitest.Press(t, d, "Change the cap")
			reviewAndSave(d)
			uitest.Wants(t, d.Dialogs[0].Content, want)
			if d.Dialogs[0].Closed {
				t.Error("the form is gone")
			}
		})
	}
}

func TestOnlyACoordinatorChangesTheCap(t *testing.T) {
	d := uitest.New(t)
	d.Person.Roles = marketplace.RoleLead | marketplace.RoleHost
	d.Put(capscreen.New(d, market(t), ui.To(ui.PageCap)))
	uitest.Lacks(t, d.Page(), "Change the cap")
	d.Put(capscreen.New(d, &fake{}, ui.To(ui.PageCap)))
	uitest.Wants(t, d.Page(), "No cap has been set yet", "until a coordinator sets a cap")
}

func TestTheFirstCapBeginsFromThePublishedAverages(t *testing.T) {
	d, _ := open(t, &fake{})
	uitest.Press(t, d, "Set the cap")
	form := d.Dialogs[0].Content
	uitest.Wants(t, form, "There are no live rooms to check against this cap.")
	reviewAndSave(d)
	c := d.Done[0].(*rents.Proposal).Cap
	expect.Equal(t, c, rents.FirstCap(d.Reference(), marketplace.DateOf(d.Time)))
}

func TestTheTaskOpensAPreviewOfTheNewerAverages(t *testing.T) {
	d := uitest.New(t)
	d.Put(capscreen.New(d, market(t), ui.To(ui.PageCap).Set("do", "newer")))
	expect.Equal(t, in[*xwidget.Grid](t, d.Dialogs[1].Content).Len(), 152)
	expect.Len(t, d.Done, 0)
}

func TestACoordinatorCapsHomesOnlyAndChangesTheBills(t *testing.T) {
	d, _ := open(t, market(t))
	uitest.Press(t, d, "Change the cap")
	form := d.Dialogs[0].Content
	in[*xwidget.MoneyField](t, form).SetPence(20_00)
	in[*xwidget.CheckBox](t, form).Tapped(&fyne.PointEvent{})
	reviewAndSave(d)
	uitest.Wants(t, d.Dialogs[1].Content, "always capped", "to £20.00 a week")
	expect.Equal(t, d.Done[0].(*rents.Proposal).Cap.HomesOnly, true)
}

func TestWhatCannotBeRead(t *testing.T) {
	f := market(t)
	f.err = marketplace.Errorf(marketplace.Damaged, "The database is damaged.")
	d, _ := open(t, f)
	uitest.Wants(t, d.Page(), "The database is damaged.")
	f.err = nil
	uitest.Press(t, d, "Try again")
	uitest.Wants(t, d.Page(), "Current")
	f.roomsErr = marketplace.Errorf(marketplace.Unavailable, "The disk does not answer.")
	uitest.Press(t, d, "Change the cap")
	uitest.Wants(t, d.Dialogs[0].Content, "could not check the listed rooms. The disk does not answer.")
}

func TestHelpIsThere(t *testing.T) {
	_, s := open(t, market(t))
	if n := len(s.(ui.Helper).Help()); n < 3 {
		t.Fatal(fmt.Sprint(n, " sections of help"))
	}
}

func TestAprilsRatesArePreviewedBeforeSaving(t *testing.T) {
	d, _ := open(t, market(t))
	d.Pick = filepath.Join(t.TempDir(), "rates.csv")
	expect.NoError(t, os.WriteFile(d.Pick, []byte("BRMA,Monthly rates 2027 to 2028 - SAR\nLeeds,£434.52\nAtlantis,£400\n"), 0o600))
	uitest.Press(t, d, "Change the cap")
	form := d.Dialogs[0].Content
	how := in[*xwidget.Select](t, form)
	how.SetValue("rates")
	how.OnChanged(xwidget.Option{})
	uitest.Find(form, func(b *xwidget.Button) bool { return b.Text == "Choose a file" }).OnTapped()
	reviewAndSave(d)
	form = d.Dialogs[1].Content
	uitest.Wants(t, form, "Atlantis")
	expect.Equal(t, in[*xwidget.Grid](t, form).Cells(0)[2].Text, "£90.43") // April's version is 85%
	expect.Equal(t, d.Done[0].(*rents.Proposal).Cap.From, marketplace.NewDate(2027, time.April, 1))
}

type mismatched struct{ *fake }

var oddRooms = []region.Room{{ID: marketplace.ID{7}, Title: "Attic", Outcode: "LS6", Area: "York", Week: 8500, OverCap: true}}

func (mismatched) AreaMismatches(context.Context) ([]region.Mismatch, error) {
	return []region.Mismatch{{Outcode: "LS6", Area: "York", Expected: assets.AreaGuess{Area: "Leeds"}, Rooms: oddRooms, OverCap: 1}}, nil
}

func TestACoordinatorReviewsRoomsAndRestoresAreas(t *testing.T) {
	d, f := uitest.New(t), market(t)
	delete(f.policies[1].Areas, "Bath")
	d.Put(capscreen.New(d, mismatched{f}, ui.To(ui.PageCap).Set("view", "postcodes")))
	uitest.Press(t, d, "Restore the missing areas")
	expect.Equal[any](t, d.Done[0], rents.Shortfall{From: marketplace.DateOf(d.Time), Lost: true})
	uitest.Press(t, d, "Review")
	uitest.Wants(t, d.Dialogs[0].Content, "listed in the York rental area", "£76.59")
	reviewAndSave(d)
	expect.Equal(t, d.Done[1].(region.ConfirmAreas).Rooms, oddRooms)
}

// reviewAndSave presses the main button of the first dialog, and of the review if that opens.
func reviewAndSave(d *uitest.Desk) {
	before := len(d.Dialogs)
	if d.Dialogs[0].Verbs[1].Do(); len(d.Dialogs) > before {
		d.Dialogs[before].Verbs[1].Do()
	}
}
