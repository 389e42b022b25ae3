package listroom_test

import (
	"bytes"
	"context"
	"image"
	"image/png"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/screen/listroom"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// member is someone who fills in the form on their own computer.
type member struct {
	*smallscheme.Scheme
	at *storetest.Computer
}

// newHost is a host and nothing else.
func newHost(t *testing.T) member {
	t.Helper()
	s := smallscheme.New(t)
	return member{s, s.Join("Siân Rees", "RA2", core.RoleHost)}
}

// newCoordinator is the founder of a scheme in which hosts must be approved.
func newCoordinator(t *testing.T) member {
	t.Helper()
	s := smallscheme.New(t)
	s.Do(s.Founder, requireApproval())
	return member{s, s.Founder}
}

func requireApproval() command.Command {
	policy := safety.UsualPolicy()
	policy.Required = true
	return policy
}

func (u member) open(r ui.Route) (*uitest.Desk, ui.Screen) {
	d := u.Desk(u.at)
	screen := listroom.New(d, u.at.Store, r)
	d.Put(screen)
	return d, screen
}

// newForm opens the form for a new room.
func (u member) newForm() *uitest.Desk {
	d, _ := u.open(ui.To(ui.PageListRoom))
	return d
}

// edit opens a room's form at one step.
func (u member) edit(room core.ID, step string) *uitest.Desk {
	d, _ := u.open(ui.ToID(ui.PageListRoom, room).Set("step", step))
	return d
}

// quietRoom publishes a complete listing in the member's own home.
func (u member) quietRoom(features core.Features) core.ID {
	home := u.Do(u.at, rooms.AddHome{LodgerLimit: 2, Allowance: core.AllowanceShared, Address: "4 Invented Lane, GU2 7XX"}).Began[0]
	checked := core.NewDate(2026, 10, 1)
	return u.Do(u.at, rooms.ListRoom{
		Facts: core.RoomFacts{
			Home: home, Outcode: "GU2", Area: "Guildford", Cell: core.Cell{Lat: 5124, Lon: -60}, Bed: core.BedSingle, Bathroom: core.BathroomShared,
			Shared: core.SharedYes, Guards: core.Furnished, Features: features, Household: core.Household{Adults: 2, Languages: []string{"en"}},
		},
		Words: rooms.RoomWords{Title: "Quiet room", Description: "Up the stairs."}, Contact: rooms.RoomContact{Phone: "01632 960001"}, Week: 110_00, Live: true,
		Safety:   rooms.RoomSafety{VouchedBy: "Ward manager", Gas: checked, SmokeAlarm: checked, COAlarm: checked},
		Declared: core.Declaration{Premises: core.MainHome, Consents: true},
	}).Began[0]
}

// saved reads a room on the member's computer, which has its private details.
func (u member) saved(room core.ID) *rooms.RoomDetail {
	u.T.Helper()
	detail, err := u.at.RoomDetail(u.T.Context(), room)
	expect.NoError(u.T, err)
	return &detail
}

func (u member) homes() []rooms.HomeRow {
	u.T.Helper()
	homes, err := u.at.Homes(u.T.Context())
	expect.NoError(u.T, err)
	return homes
}

func field(t *testing.T, d *uitest.Desk, label string) *xwidget.Field {
	t.Helper()
	f := uitest.Find(d.Window().Content(), func(f *xwidget.Field) bool { return strings.HasPrefix(f.Label, label) })
	if f == nil {
		t.Fatalf("there is no field %q", label)
	}
	return f
}

// fill puts a value into a field, as a person would.
func fill(t *testing.T, d *uitest.Desk, label, value string) {
	t.Helper()
	switch c := field(t, d, label).Control.(type) {
	case *xwidget.TextField:
		c.SetText(value)
		if c.OnChanged != nil {
			c.OnChanged(value)
		}
	case *xwidget.MoneyField:
		c.SetText(value)
		c.OnChanged(value)
	case *xwidget.NumberField:
		c.SetText(value)
	case *xwidget.DateField:
		c.SetText(value)
	case *xwidget.Select:
		c.SetValue(value)
		if c.OnChanged != nil {
			c.OnChanged(xwidget.Option{Value: value})
		}
	case *xwidget.RadioGroup:
		c.SetValue(value)
		if c.OnChanged != nil {
			c.OnChanged(xwidget.Option{Value: value})
		}
	case *xwidget.CheckGroup:
		c.SetValues(strings.Split(value, ",")...)
	default:
		t.Fatalf("the field %q cannot be filled in", label)
	}
}

func fillOffer(t *testing.T, d *uitest.Desk) {
	t.Helper()
	fill(t, d, "Address", "4 Invented Lane")
	fill(t, d, "Postcode", "gu2 7xx")
	fill(t, d, "Weekly rent", "110")
	fill(t, d, "Adults", "2")
	fill(t, d, "Children", "1")
}

func fillSafety(t *testing.T, d *uitest.Desk) {
	t.Helper()
	fill(t, d, "Type of home", "main-home")
	fill(t, d, "Shared space", "shared")
	for _, label := range []string{"Last gas check", "Last smoke alarm", "Last carbon monoxide"} {
		fill(t, d, label, "1 November 2026")
	}
	check(t, d, "Room is furnished")
	check(t, d, "Permission to let")
}

func unfold(d *uitest.Desk) { uitest.Unfold(d.Page()) }

func TestOptionalDetailsAreSavedWithTheOffer(t *testing.T) {
	host := newHost(t)
	d := host.newForm()
	var b bytes.Buffer
	expect.NoError(t, png.Encode(&b, image.NewRGBA(image.Rect(0, 0, 200, 100))))
	d.Pick = filepath.Join(t.TempDir(), "bedroom.png")
	expect.NoError(t, os.WriteFile(d.Pick, b.Bytes(), 0o600))
	unfold(d)
	fill(t, d, "Features", "lock,wifi")
	fill(t, d, "Room available from", "7 February 2027")
	uitest.Find(d.Page(), func(c *xwidget.CheckBox) bool { return c.Label == "Rent includes bills" }).Tapped(nil)
	byItself(t, d)
	uitest.Press(t, d, "Add a photo")
	room := host.saved(sendOffer(t, d))
	expect.Equal(t, room.Facts.Features, core.Lock|core.Wifi)
	expect.Equal(t, room.Facts.Included, core.IncludesBills)
	expect.Equal(t, room.Blocks[0].To, core.NewDate(2027, 2, 7))
	expect.Equal(t, room.Instant.On, true)
	expect.Len(t, room.Photos, 1)
	photo, err := host.at.Photo(t.Context(), room.Photos[0].Blob)
	expect.NoError(t, err)
	expect.Len(t, photo, room.Photos[0].Size)
}

func TestWhatIsMissingIsSaidAtItsField(t *testing.T) {
	d := newHost(t).newForm()
	fill(t, d, "Postcode", "ZZ99")
	fill(t, d, "Adults", "2")
	field(t, d, "Adults").Control.FocusTarget().TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	uitest.Wants(t, d.Page(), "Enter the house number", "No postcode starts with ZZ99.", "how many children", "Enter a phone number")
	expect.Len(t, d.Done, 0)
}

// byItself ticks that the room accepts requests by itself, or takes the tick away.
func byItself(t *testing.T, d *uitest.Desk) {
	t.Helper()
	box := uitest.Find(d.Window().Content(), func(c *xwidget.CheckBox) bool { return c.Label == "Accept requests automatically" })
	if box == nil {
		t.Fatal("there is nothing to tick")
	}
	box.Tapped(nil)
}

func TestWhatARoomAcceptsByItselfIsChanged(t *testing.T) {
	host := newHost(t)
	room := host.quietRoom(core.Wifi)
	host.Do(host.at, rooms.SetInstantRules{Room: room, RoomRules: core.RoomRules{On: true, NoticeDays: 14}})
	d := host.edit(room, "rules")
	fill(t, d, "Shortest stay", "40")
	fill(t, d, "Longest stay", "7")
	uitest.Press(t, d, "Save changes")
	uitest.Wants(t, d.Page(), "The maximum number of nights cannot be less than the minimum.")
	expect.Len(t, d.Done, 0)
	fill(t, d, "Shortest stay", "7")
	fill(t, d, "Longest stay", "40")
	uitest.Press(t, d, "Save changes")
	expect.Len(t, d.Done, 1)
	expect.Equal(t, host.saved(room).Instant.RoomRules, core.RoomRules{On: true, NoticeDays: 14, MinNights: 7, MaxNights: 40})

	d = host.edit(room, "rules")
	byItself(t, d)
	uitest.Press(t, d, "Save changes")
	expect.Len(t, d.Done, 1)
	expect.Equal(t, host.saved(room).Instant.RoomRules, core.RoomRules{})
}

func TestNothingChangedIsNothingDone(t *testing.T) {
	host := newHost(t)
	d, s := host.open(ui.ToID(ui.PageListRoom, host.quietRoom(core.Wifi)))
	if q := s.(ui.Leaver).Leave(); q != "" {
		t.Errorf("an untouched form asks %q", q)
	}
	uitest.Press(t, d, "Save changes")
	expect.Len(t, d.Done, 0)
	expect.Len(t, d.Toasts, 1)
	expect.Equal(t, d.Toasts[0], "There are no changes to save.")
}

func TestAChangeSendsOnlyWhatChanged(t *testing.T) {
	host := newHost(t)
	room := host.quietRoom(core.Wifi)
	change := func(step, label, value string) command.Command {
		t.Helper()
		d, s := host.open(ui.ToID(ui.PageListRoom, room).Set("step", step))
		fill(t, d, label, value)
		expect.Equal(t, s.(ui.Leaver).Leave(), "You have not saved your answers about this room.", label)
		uitest.Press(t, d, "Save changes")
		expect.Len(t, d.Done, 1, label)
		expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageMyRooms, room)}, label)
		return d.Done[0]
	}
	expect.Equal[command.Command](t, change("price", "Weekly rent", "100"), rooms.PriceRoom{Room: room, Week: 100_00})

	title := change("room", "Title", "Sunny room").(rooms.ChangeRoom)
	expect.Equal(t, title.Contact, nil)
	expect.Equal(t, title.Safety, nil)
	expect.Equal(t, change("safety", "Last smoke alarm", "20 November 2026").(rooms.ChangeRoom).Contact, nil)
	change("safety", "Maximum number", "3")

	saved, home := host.saved(room), host.homes()[0].Facts
	expect.Equal(t, []any{saved.Week, saved.Title, saved.Description}, []any{core.Pence(100_00), "Sunny room", "Up the stairs."})
	expect.Equal(t, saved.SafetyAnswers().SmokeAlarm, core.NewDate(2026, 11, 20))
	expect.Equal(t, saved.SafetyAnswers().VouchedBy, "Ward manager")
	expect.Equal(t, home.LodgerLimit, 3)
	expect.Equal(t, home.Allowance, core.AllowanceShared)
}

// roomWithPhotos has 3 photos, the second without a caption.
func (u member) roomWithPhotos() core.ID {
	room := u.Room(u.at.Person)
	for n, caption := range []string{"The bed", "", "The window"} {
		u.Photo(room, byte(n), caption)
	}
	return room
}

func TestARefusalStandsAtItsField(t *testing.T) {
	host := newHost(t)
	room := host.quietRoom(core.Wifi)
	d := host.edit(room, "price")
	fill(t, d, "Weekly rent", "115")
	host.LowerCap()
	uitest.Press(t, d, "Save changes")
	expect.Len(t, d.Done, 1)
	expect.Contains(t, field(t, d, "Weekly rent").Error, "£115.00 a week is over the rent cap for Guildford. The cap is £104.63")
	expect.Equal(t, host.saved(room).Week, 110_00)
}

// damaged cannot read homes.
type damaged struct{ *sqlite.Store }

func (damaged) Homes(context.Context) ([]rooms.HomeRow, error) {
	return nil, core.Errorf(core.Damaged, "The database is damaged.")
}

func TestWhoCannotListIsTold(t *testing.T) {
	host := newHost(t)
	volunteer := member{host.Scheme, host.Join("Val Moss", "RA2", core.RoleVolunteer)}
	uitest.Wants(t, volunteer.newForm().Page(), "You do not have the host role yet")
	others := host.Room(host.Member("Ruth Adams"))
	guardian := member{host.Scheme, host.Join("Gita Shah", "RA2", core.RoleHost|core.RoleGuardian)}
	uitest.Wants(t, guardian.edit(others, "").Page(), "You cannot edit this listing")
	uitest.Wants(t, host.edit(others, "").Page(), "You can only see your own rooms")

	d := host.Desk(host.at)
	d.Put(listroom.New(d, damaged{host.at.Store}, ui.To(ui.PageListRoom)))
	uitest.Wants(t, d.Page(), "The database is damaged.")
}

func TestNoRoomIsOfferedBeforeThereIsACap(t *testing.T) {
	s := smallscheme.New(t)
	f := markettest.Founding(s.Today() + 1)
	founding := sqlite.Founding{System: f.System, Person: f.Person, Org: f.Org, Roles: f.Roles, Rehearsal: true, Orgs: f.Orgs, Cap: f.Cap}
	s.Online = nil // it is another system
	founder := member{s, s.Add(sqlite.Found(t.Context(), t.TempDir(), founding, s.Options()))}
	uitest.Wants(t, founder.newForm().Page(), "The rent cap has not been set yet")
}

// beside is a screen as it stands in the window, right of the navigation.
type beside struct{ ui.Screen }

func (b beside) Content() fyne.CanvasObject {
	return xwidget.Stack(xwidget.NewSurface(look.ColorPage), xwidget.Inset(0, 0, 0, look.NavWidth, b.Screen.Content()))
}

func TestPictures(t *testing.T) {
	host := newHost(t)
	room := host.roomWithPhotos()
	for _, step := range []string{"home", "room"} {
		d := host.Desk(host.at)
		uitest.Shot(t, d, "listroom-"+step, beside{listroom.New(d, host.at.Store, ui.ToID(ui.PageListRoom, room).Set("step", step))})
	}
}
