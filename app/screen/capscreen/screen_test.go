package capscreen_test

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/screen/capscreen"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rentcap"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

const frozenSource = "Local Housing Allowance, shared accommodation rate (Valuation Office Agency and DWP), times median over " +
	"30th percentile of the 2020 list of rents: an estimate."

// frozenCap is a version whose averages rest on the frozen allowance.
func frozenCap(t *testing.T, percent int, from core.Date) rooms.SetCap {
	t.Helper()
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	areas := rentcap.FirstCap(ref, core.NewDate(2025, time.April, 1)).Areas
	return rooms.SetCap{Percent: percent, From: from, Areas: areas, Source: frozenSource}
}

// withCaps is a scheme whose cap is 90% today, and 85% from April.
func withCaps(t *testing.T) *smallscheme.Scheme {
	t.Helper()
	s := smallscheme.New(t)
	setCaps(s)
	return s
}

func setCaps(s *smallscheme.Scheme) {
	s.T.Helper()
	s.Do(s.Founder, frozenCap(s.T, 90, s.Today()))
	s.Do(s.Founder, frozenCap(s.T, 85, core.NewDate(2027, time.April, 1)))
}

// withRooms is [withCaps] with 4 live rooms. They were listed under a cap of 100%, and one is over today's.
func withRooms(t *testing.T) *smallscheme.Scheme {
	t.Helper()
	s := smallscheme.New(t)
	s.Do(s.Founder, frozenCap(t, 100, s.Today()))
	host := s.Member("Hana Host")
	for _, week := range []core.Pence{90_00, 110_00, 125_00} {
		s.Room(host, func(c *rooms.ListRoom) { c.Week = week })
	}
	s.Room(host, func(c *rooms.ListRoom) { c.Facts.Outcode, c.Facts.Area, c.Week = "KT12", "Walton", 130_00 })
	setCaps(s)
	return s
}

// withoutCap is a scheme that was set up with no cap.
func withoutCap(t *testing.T) *smallscheme.Scheme {
	t.Helper()
	w := &storetest.World{T: t, Now: time.Date(2027, 1, 5, 4, 0, 0, 0, time.UTC), Tick: time.Second}
	f := markettest.Founding(core.DateOf(w.Now))
	founding := sqlite.Founding{System: f.System, Person: f.Person, Org: f.Org, Roles: f.Roles, Rehearsal: true, Orgs: f.Orgs}
	return &smallscheme.Scheme{World: w, Founder: w.Add(sqlite.Found(t.Context(), t.TempDir(), founding, w.Options()))}
}

// capOn reads the version that applies on a day.
func capOn(s *smallscheme.Scheme, day core.Date) rooms.CapPolicy {
	s.T.Helper()
	all, err := s.Founder.CapPolicies(s.T.Context())
	expect.NoError(s.T, err)
	all = slices.DeleteFunc(all, func(p rooms.CapPolicy) bool { return p.From > day })
	expect.AtLeast(s.T, len(all), 1)
	return all[0]
}

// watched counts the previews of a real store, and can fail.
type watched struct {
	*sqlite.Store
	previews                  int
	policiesError, roomsError error
}

func (w *watched) CapPolicies(ctx context.Context) ([]rooms.CapPolicy, error) {
	if w.policiesError != nil {
		return nil, w.policiesError
	}
	return w.Store.CapPolicies(ctx)
}

func (w *watched) RoomsOver(ctx context.Context, next rooms.SetCap) (rooms.CapPreview, error) {
	w.previews++
	if w.roomsError != nil {
		return rooms.CapPreview{}, w.roomsError
	}
	return w.Store.RoomsOver(ctx, next)
}

// open shows the page to the founder.
func open(s *smallscheme.Scheme) *uitest.Desk {
	s.T.Helper()
	return openWith(s.Desk(s.Founder), s.Founder.Store, ui.To(ui.PageCap))
}

func openWith(d *uitest.Desk, data capscreen.Data, r ui.Route) *uitest.Desk {
	d.Put(capscreen.New(d, data, r))
	return d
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
	s := withRooms(t)
	d := s.Desk(s.Founder)
	uitest.Shot(t, d, "cap", beside{capscreen.New(d, s.Founder.Store, ui.To(ui.PageCap))})
	uitest.Press(t, d, "Change the cap")
	uitest.Shot(t, d, "cap-change", onDialog{d.Dialogs[0].Content})
}

// onDialog shows a dialog's content as wide as a dialog is.
type onDialog struct{ content fyne.CanvasObject }

func (o onDialog) Content() fyne.CanvasObject {
	return xwidget.Stack(xwidget.NewSurface(look.ColorCard), xwidget.NewScroll(xwidget.CentreColumn(512, o.content)))
}

func TestTheCapInForceStandsWithTheFiguresBehindIt(t *testing.T) {
	d := open(withRooms(t))
	page := d.Window().Content()
	uitest.Wants(t, page, "90% of each area’s average rent since 5 January 2027. A new cap starts on 1 April 2027.", "the rent must be lowered", "Newer average rents",
		"Set by Maya Okafor on 5 January 2027.", "Upcoming", "Current")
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
	s := withCaps(t)
	d := s.Desk(s.Founder)
	screen := capscreen.New(d, s.Founder.Store, ui.To(ui.PageCap))
	d.Put(screen)
	uitest.Press(t, d, "View areas")
	uitest.Wants(t, d.Page(), "Rental areas (cap starting 1 April 2027)", "85%")
	screen.(ui.Reloader).Reload(core.Change{})
	uitest.Wants(t, d.Page(), "Rental areas (cap starting 1 April 2027)")
}

func TestAChangeIsPreviewedAndSet(t *testing.T) {
	s := withRooms(t)
	before, data := capOn(s, s.Today()), &watched{Store: s.Founder.Store}
	d := openWith(s.Desk(s.Founder), data, ui.To(ui.PageCap))
	uitest.Press(t, d, "Change the cap")
	form := d.Dialogs[0].Content
	uitest.Wants(t, form, "Settle has checked 4 live rooms and found 1 over this cap (1 in Guildford). Hosts would need to lower these rents.")
	percent := in[*xwidget.NumberField](t, form)
	percent.SetValue(75)
	percent.OnChanged("75")
	uitest.Wants(t, form, "Settle has checked 4 live rooms and found 3 over this cap (2 in Guildford, 1 in Walton). Hosts would need to lower these rents.")
	percent.SetText("none")
	percent.OnChanged("none")
	uitest.Wants(t, form, "Enter a percentage from 1 to 100")
	reviewAndSave(d)
	expect.Len(t, d.Done, 0) // not without a percentage
	percent.SetValue(100)
	percent.OnChanged("100")
	reviewAndSave(d)
	saved := capOn(s, s.Today())
	expect.Equal(t, saved.Percent, 100)
	expect.Equal(t, saved.From, s.Today())
	expect.Equal(t, saved.Areas, before.Areas)
	expect.Equal(t, saved.Source, frozenSource)
	expect.Equal(t, d.Dialogs[0].Closed, true)
	expect.Equal(t, d.Toasts, []string{"The new cap has been saved and applies from 5 January 2027."})
	expect.Equal(t, data.previews, 4, "once for each cap that could be read, and once to review")
}

func TestAnAverageIsEnteredByHand(t *testing.T) {
	s := withRooms(t)
	want, d := capOn(s, s.Today()).Areas, open(s)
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
	money.SetPence(120_00)
	money.OnChanged("120")
	uitest.Wants(t, form, "(2 in Guildford)")
	reviewAndSave(d)
	uitest.Wants(t, form, "Enter the source")
	uitest.Find(form, func(f *xwidget.Field) bool { return f.Label == "Source of the figures" }).Control.(*xwidget.TextField).SetText("Survey")
	reviewAndSave(d)
	want["Guildford"] = core.CapArea{Area: "Guildford", Average: 120_00}
	expect.Equal(t, capOn(s, s.Today()).Areas, want)
}

func TestARefusalStaysInTheForm(t *testing.T) {
	for want, meanwhile := range map[string]func(*smallscheme.Scheme){
		"The start date (5 January 2027) is in the past.": func(s *smallscheme.Scheme) { s.Now = s.Now.AddDate(0, 0, 1) },
		"Only a coordinator can set the rent cap.": func(s *smallscheme.Scheme) {
			s.Do(s.Founder, members.ChangeRoles{Person: s.Founder.Person, Org: "RA2", Roles: core.RoleRegistrar})
		},
	} {
		t.Run(want, func(t *testing.T) {
			s := smallscheme.New(t)
			d := open(s)
			uitest.Press(t, d, "Change the cap")
			meanwhile(s)
			reviewAndSave(d)
			uitest.Wants(t, d.Dialogs[0].Content, want)
			expect.Equal(t, d.Dialogs[0].Closed, false)
		})
	}
}

func TestOnlyACoordinatorChangesTheCap(t *testing.T) {
	s := withoutCap(t)
	lead := s.Join("Lena Lead", "RA2", core.RoleLead|core.RoleHost)
	d := openWith(s.Desk(lead), lead.Store, ui.To(ui.PageCap))
	uitest.Wants(t, d.Page(), "No cap has been set yet", "until a coordinator sets a cap")
	setCaps(s)
	d = openWith(s.Desk(lead), lead.Store, ui.To(ui.PageCap))
	uitest.Wants(t, d.Page(), "90% of each area’s average rent")
	uitest.Lacks(t, d.Page(), "Change the cap")
}

func TestTheFirstCapBeginsFromThePublishedAverages(t *testing.T) {
	s := withoutCap(t)
	d := open(s)
	uitest.Press(t, d, "Set the cap")
	uitest.Wants(t, d.Dialogs[0].Content, "There are no live rooms to check against this cap.")
	reviewAndSave(d)
	want := rentcap.FirstCap(d.Reference(), s.Today())
	expect.Equal(t, d.Done[0].(*rentcap.Proposal).Cap, want)
	expect.Equal(t, len(capOn(s, s.Today()).Areas), len(want.Areas))
}

func TestTheTaskOpensAPreviewOfTheNewerAverages(t *testing.T) {
	s := withCaps(t)
	d := openWith(s.Desk(s.Founder), s.Founder.Store, ui.To(ui.PageCap).Set("do", "newer"))
	expect.Equal(t, in[*xwidget.Grid](t, d.Dialogs[1].Content).Len(), 152)
	expect.Len(t, d.Done, 0)
}

func TestACoordinatorCapsHomesOnlyAndChangesTheBills(t *testing.T) {
	s := withCaps(t)
	d := open(s)
	uitest.Press(t, d, "Change the cap")
	form := d.Dialogs[0].Content
	in[*xwidget.MoneyField](t, form).SetPence(20_00)
	in[*xwidget.CheckBox](t, form).Tapped(&fyne.PointEvent{})
	reviewAndSave(d)
	uitest.Wants(t, d.Dialogs[1].Content, "always capped", "to £20.00 a week")
	saved := capOn(s, s.Today())
	expect.Equal(t, saved.HomesOnly, true)
	expect.Equal(t, saved.Services.Bills, 20_00)
}

func TestWhatCannotBeRead(t *testing.T) {
	s := smallscheme.New(t)
	data := &watched{Store: s.Founder.Store, policiesError: core.Errorf(core.Damaged, "The database is damaged.")}
	d := openWith(s.Desk(s.Founder), data, ui.To(ui.PageCap))
	uitest.Wants(t, d.Page(), "The database is damaged.")
	data.policiesError = nil
	uitest.Press(t, d, "Try again")
	uitest.Wants(t, d.Page(), "Current")
	data.roomsError = core.Errorf(core.Unavailable, "The disk does not answer.")
	uitest.Press(t, d, "Change the cap")
	uitest.Wants(t, d.Dialogs[0].Content, "could not check the listed rooms. The disk does not answer.")
}

func TestHelpIsThere(t *testing.T) {
	s := smallscheme.New(t)
	screen := capscreen.New(s.Desk(s.Founder), s.Founder.Store, ui.To(ui.PageCap))
	expect.AtLeast(t, len(screen.(ui.Helper).Help()), 3)
}

func TestAprilsRatesArePreviewedBeforeSaving(t *testing.T) {
	s := withCaps(t)
	d := open(s)
	d.Pick = filepath.Join(t.TempDir(), "rates.csv")
	expect.NoError(t, os.WriteFile(d.Pick, []byte("BRMA,Monthly rates 2027 to 2028 - SAR\nLeeds,£434.52\nAtlantis,£400\n"), 0o600))
	uitest.Press(t, d, "Change the cap")
	uitest.Choose(t, d, "Import the Local Housing Allowance workbook")
	uitest.Button(d.Dialogs[0].Content, "Choose a file").OnTapped()
	reviewAndSave(d)
	review, april := d.Dialogs[1].Content, core.NewDate(2027, time.April, 1)
	uitest.Wants(t, review, "Atlantis")
	expect.Equal(t, in[*xwidget.Grid](t, review).Cells(0)[2].Text, "£90.43") // April's version is 85%
	saved := capOn(s, april)
	limit, _, _ := saved.Limit("Leeds")
	expect.Equal(t, saved.From, april)
	expect.Equal(t, limit, 90_43)
}

func TestACoordinatorReviewsRoomsAndRestoresAreas(t *testing.T) {
	s := withCaps(t)
	s.Room(s.Member("Hana Host"), func(c *rooms.ListRoom) { c.Facts.Outcode, c.Facts.Area, c.Week = "LS6", "York", 85_00 })
	bath, withoutBath := capOn(s, s.Today()).Areas["Bath"], frozenCap(t, 90, s.Today())
	withoutBath.Areas = slices.DeleteFunc(withoutBath.Areas, func(a core.CapArea) bool { return a == bath })
	s.Do(s.Founder, withoutBath)
	postcodes := ui.To(ui.PageCap).Set("view", "postcodes")
	d := openWith(s.Desk(s.Founder), s.Founder.Store, postcodes)
	uitest.Press(t, d, "Restore the missing areas")
	expect.Equal(t, capOn(s, s.Today()).Areas["Bath"], bath)
	uitest.Wants(t, d.Page(), "1 room in LS6", "1 over the cap")
	uitest.Press(t, d, "Review")
	uitest.Wants(t, d.Dialogs[0].Content, "listed in the York rental area", "£76.59")
	uitest.Answer(t, d, "Keep this area")
	expect.Len(t, d.Failed, 0)
	uitest.Wants(t, openWith(d, s.Founder.Store, postcodes).Page(), "There are no rooms to check.")
}

// reviewAndSave presses the main button of the first dialog, and of the review if that opens.
func reviewAndSave(d *uitest.Desk) {
	before := len(d.Dialogs)
	if d.Dialogs[0].Verbs[1].Do(); len(d.Dialogs) > before {
		d.Dialogs[before].Verbs[1].Do()
	}
}
