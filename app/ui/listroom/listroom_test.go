package listroom_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"image"
	"image/png"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listroom"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

// fake is what the page reads, and the photos that it stored.
type fake struct {
	homes    []marketplace.HomeRow
	policies []marketplace.CapPolicy
	room     marketplace.RoomDetail
	err      error
	stored   [][]byte
}

func (f *fake) Homes(context.Context) ([]marketplace.HomeRow, error) { return f.homes, f.err }

func (f *fake) CapPolicies(context.Context) ([]marketplace.CapPolicy, error) {
	return f.policies, f.err
}

func (f *fake) Organisations(context.Context) ([]marketplace.OrgRow, error) {
	return []marketplace.OrgRow{
		{Org: marketplace.Org{Code: "RA2"}, NameText: "Royal Surrey NHS Foundation Trust"}, {Org: marketplace.Org{Code: "UNIS"}, NameText: "University of Surrey"},
	}, f.err
}

func (f *fake) RoomDetail(context.Context, marketplace.ID) (marketplace.RoomDetail, error) {
	return f.room, f.err
}

func (f *fake) Photo(context.Context, marketplace.BlobID) ([]byte, error) {
	return nil, marketplace.Errorf(marketplace.NotFound, "This photo is not here.")
}

func (f *fake) PutPhoto(_ context.Context, jpeg []byte) (marketplace.BlobID, error) {
	f.stored = append(f.stored, jpeg)
	return marketplace.BlobID(sha256.Sum256(jpeg)), nil
}

// market is a fake with the cap of Surrey's areas in force.
func market() *fake {
	areas := map[string]marketplace.CapArea{}
	for _, a := range markettest.Areas() {
		areas[a.Area] = a
	}
	return &fake{policies: []marketplace.CapPolicy{{
		Cap: marketplace.Cap{Percent: 90, From: marketplace.NewDate(2026, 4, 1), Areas: areas}, Source: "LHA rates and list of rents, Valuation Office Agency", Now: true,
	}}}
}

// host is a desk of somebody who is a host and nothing else.
func host(t *testing.T) *uitest.Desk {
	d := uitest.New(t)
	d.Person.Roles = marketplace.RoleHost
	return d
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

// write types into a text field.
func write(t *testing.T, d *uitest.Desk, label, text string) {
	t.Helper()
	x := field(t, d, label).Control.(*xwidget.TextField)
	x.SetText(text)
	x.OnChanged(text)
}

func start(t *testing.T, d *uitest.Desk, f *fake, r ui.Route) ui.Screen {
	t.Helper()
	s := listroom.New(d, f, r)
	d.Put(s)
	return s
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
	d, data := liveHost(t)
	var b bytes.Buffer
	expect.NoError(t, png.Encode(&b, image.NewRGBA(image.Rect(0, 0, 200, 100))))
	d.Pick = filepath.Join(t.TempDir(), "bedroom.png")
	expect.NoError(t, os.WriteFile(d.Pick, b.Bytes(), 0o600))
	d.Put(listroom.New(d, data, ui.To(ui.PageListRoom)))
	unfold(d)
	fill(t, d, "Features", "lock,wifi")
	fill(t, d, "Room available from", "7 December 2026")
	uitest.Find(d.Page(), func(c *xwidget.CheckBox) bool { return c.Label == "Rent includes bills" }).Tapped(nil)
	byItself(t, d)
	uitest.Press(t, d, "Add a photo")
	room := data.w.Room(sendOffer(t, d))
	expect.Equal(t, room.Facts.Features, marketplace.Lock|marketplace.Wifi)
	expect.Equal(t, room.Facts.Included, marketplace.IncludesBills)
	expect.Equal(t, room.Blocks[0].To, marketplace.NewDate(2026, 12, 7))
	expect.Equal(t, room.Instant.On, true)
	expect.Len(t, room.Photos, 1)
	expect.Len(t, data.stored, 1)
}

func TestWhatIsMissingIsSaidAtItsField(t *testing.T) {
	d := host(t)
	start(t, d, market(), ui.To(ui.PageListRoom))
	fill(t, d, "Postcode", "ZZ99")
	fill(t, d, "Adults", "2")
	field(t, d, "Adults").Control.FocusTarget().TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	uitest.Wants(t, d.Page(), "Enter the house number", "No postcode starts with ZZ99.", "how many children", "Enter a phone number")
	expect.Len(t, d.Done, 0)
}

func TestASecondRoomNeedsNoAddress(t *testing.T) {
	d, f := host(t), withRoom()
	f.homes[0].Outcode, f.homes[0].Area = "GU2", "Guildford"
	start(t, d, f, ui.To(ui.PageListRoom))
	uitest.Wants(t, d.Page(), "Up to £117.71")
	uitest.Lacks(t, d.Page(), "House number")
	fill(t, d, "Where is the room", "new")
	uitest.Wants(t, d.Page(), "House number")
	uitest.Lacks(t, d.Page(), "In the Guildford area")
}

func TestACorrectedPostcodeReplacesTheOneInTheAddress(t *testing.T) {
	d, f := host(t), withRoom()
	f.homes[0].Address = "4 Invented Lane, GU2 7XX"
	start(t, d, f, ui.ToID(ui.PageListRoom, f.room.ID).Set("step", "home"))
	fill(t, d, "Postcode", "GU2 7XY")
	uitest.Press(t, d, "Save changes")
	expect.Equal(t, d.Done[0].(marketplace.ChangeHome).Address, "4 Invented Lane, GU2 7XY")
}

// existing is an invented room of the desk's person.
func existing() marketplace.RoomDetail {
	blob := func(n byte) marketplace.Photo {
		return marketplace.Photo{Blob: marketplace.BlobID{n}, Width: 800, Height: 600, Size: 1000}
	}
	return marketplace.RoomDetail{
		Room: marketplace.Room{
			ID: marketplace.ID{7}, Week: 110_00, State: marketplace.RoomLive, Photos: []marketplace.Photo{blob(1), blob(2), blob(3)},
			Facts: marketplace.RoomFacts{
				Home: marketplace.ID{9}, Host: marketplace.ID{1}, HostOrg: "RA2", Outcode: "GU2", Area: "Guildford", Cell: marketplace.Cell{Lat: 5124, Lon: -60},
				Bed: marketplace.BedSingle, Bathroom: marketplace.BathroomShared, Shared: marketplace.SharedYes, Guards: marketplace.AllGuards,
				Features: marketplace.Wifi, Household: marketplace.Household{Adults: 2, Languages: []string{"en"}},
			},
		},
		StateNow: marketplace.RoomLive, Title: "Quiet room", Description: "Up the stairs.", CapWeek: 117_71, AvgWeek: 130_79, Mine: true, Phone: "01632 960001",
		Address: "4 Invented Lane", Safety: map[marketplace.Field]string{
			marketplace.FieldVouchedBy: "Ward manager", marketplace.FieldGasSafety: "2026-10-01", marketplace.FieldSmokeAlarm: "2026-10-01",
			marketplace.FieldCOAlarm: "2026-10-01", marketplace.FieldElectrical: "2024-10-01",
		},
	}
}

func withRoom() *fake {
	f := market()
	f.room = existing()
	f.homes = []marketplace.HomeRow{{Home: marketplace.ID{9}, Facts: marketplace.HomeAdded{Host: marketplace.ID{1}, Org: "RA2", LodgerLimit: 2, Allowance: marketplace.AllowanceShared}, Address: "4 Invented Lane", RoomCount: 1}}
	return f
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
	f := withRoom()
	f.room.Instant.RoomRules = marketplace.RoomRules{On: true, NoticeDays: 14}
	to := ui.ToID(ui.PageListRoom, marketplace.ID{7}).Set("step", "rules")
	d := host(t)
	start(t, d, f, to)
	fill(t, d, "Shortest stay", "40")
	fill(t, d, "Longest stay", "7")
	uitest.Press(t, d, "Save changes")
	uitest.Wants(t, d.Page(), "The maximum number of nights cannot be less than the minimum.")
	expect.Len(t, d.Done, 0)
	fill(t, d, "Shortest stay", "7")
	fill(t, d, "Longest stay", "40")
	uitest.Press(t, d, "Save changes")
	want := marketplace.SetInstantRules{Room: marketplace.ID{7}, RoomRules: marketplace.RoomRules{On: true, NoticeDays: 14, MinNights: 7, MaxNights: 40}}
	expect.Len(t, d.Done, 1)
	expect.Equal[any](t, d.Done[0], want)
	d = host(t)
	start(t, d, f, to)
	byItself(t, d)
	uitest.Press(t, d, "Save changes")
	expect.Len(t, d.Done, 1)
	expect.Equal[any](t, d.Done[0], marketplace.SetInstantRules{Room: marketplace.ID{7}})
}

func TestNothingChangedIsNothingDone(t *testing.T) {
	d := host(t)
	s := start(t, d, withRoom(), ui.ToID(ui.PageListRoom, marketplace.ID{7}))
	if q := s.(ui.Leaver).Leave(); q != "" {
		t.Errorf("an untouched form asks %q", q)
	}
	uitest.Press(t, d, "Save changes")
	expect.Len(t, d.Done, 0)
	expect.Len(t, d.Toasts, 1)
	expect.Equal(t, d.Toasts[0], "There are no changes to save.")
}

func TestAChangeSendsOnlyWhatChanged(t *testing.T) {
	for _, tc := range []struct {
		name  string
		step  string
		label string
		value string
		want  func(marketplace.Command) bool
	}{
		{"the price", "price", "Weekly rent", "100", func(c marketplace.Command) bool {
			p, ok := c.(marketplace.PriceRoom)
			return ok && p.Week == 100_00
		}},
		{"the title", "room", "Title", "Sunny room", func(c marketplace.Command) bool {
			p, ok := c.(marketplace.ChangeRoom)
			return ok && p.Words.Title == "Sunny room" && p.Words.Description == "Up the stairs." && p.Contact == nil && p.Safety == nil
		}},
		{"a date", "safety", "Last smoke alarm", "20 November 2026", func(c marketplace.Command) bool {
			p, ok := c.(marketplace.ChangeRoom)
			return ok && p.Contact == nil && p.Safety.SmokeAlarm == marketplace.NewDate(2026, 11, 20) && p.Safety.VouchedBy == "Ward manager"
		}},
		{"the lodger limit", "safety", "Maximum number", "3", func(c marketplace.Command) bool {
			p, ok := c.(marketplace.ChangeHome)
			return ok && p.LodgerLimit == 3 && p.Allowance == marketplace.AllowanceShared
		}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			d := host(t)
			s := start(t, d, withRoom(), ui.ToID(ui.PageListRoom, marketplace.ID{7}).Set("step", tc.step))
			fill(t, d, tc.label, tc.value)
			if s.(ui.Leaver).Leave() == "" {
				t.Error("the change could be lost without a question")
			}
			uitest.Press(t, d, "Save changes")
			expect.Len(t, d.Done, 1)
			expect.Equal(t, tc.want(d.Done[0]), true)
			expect.Len(t, d.Routes, 1)
		})
	}
}

func TestPhotosAreReordered(t *testing.T) {
	d := host(t)
	start(t, d, withRoom(), ui.ToID(ui.PageListRoom, marketplace.ID{7}).Set("step", "photos"))
	uitest.Find(d.Window().Content(), func(b *xwidget.Button) bool { return b.Hint == "Move photo 3 earlier in the list" }).Tapped(nil)
	uitest.Find(d.Window().Content(), func(b *xwidget.Button) bool { return b.Hint == "Remove photo 1" }).Tapped(nil)
	uitest.Press(t, d, "Save changes")
	expect.Len(t, d.Done, 2)
	removed, added := d.Done[0].(marketplace.Batch), d.Done[1].(marketplace.Batch)
	if len(removed.Commands) != 3 || len(added.Commands) != 2 || added.Commands[0] != (marketplace.AddPhoto{Room: marketplace.ID{7}, Photo: marketplace.BlobID{3}}) {
		t.Errorf("removed %+v and added %+v", removed, added)
	}
}

func TestACaptionIsWrittenOverWithoutAnotherPhoto(t *testing.T) {
	d, f := host(t), withRoom()
	f.room.Captions = []string{"The bed", "", "The window"}
	start(t, d, f, ui.ToID(ui.PageListRoom, marketplace.ID{7}).Set("step", "photos"))
	write(t, d, "Caption for photo 2", "The desk")
	uitest.Press(t, d, "Save changes")
	expect.Len(t, d.Done, 2)
	want := []marketplace.Command{
		marketplace.AddPhoto{Room: marketplace.ID{7}, Photo: marketplace.BlobID{2}, Width: 800, Height: 600, Size: 1000, Caption: "The desk"},
		marketplace.AddPhoto{Room: marketplace.ID{7}, Photo: marketplace.BlobID{3}}, // back as it was
	}
	expect.Equal(t, d.Done[1].(marketplace.Batch).Commands, want)
}

func TestARefusalStandsAtItsField(t *testing.T) {
	d := host(t)
	d.Do = func(marketplace.Command) (marketplace.Receipt, error) {
		return marketplace.Receipt{}, marketplace.Errorf(marketplace.OverCap, "The cap was lowered meanwhile.").On("rent")
	}
	start(t, d, withRoom(), ui.ToID(ui.PageListRoom, marketplace.ID{7}).Set("step", "room"))
	fill(t, d, "Title", "Sunny room")
	uitest.Press(t, d, "Save changes")
	if f := field(t, d, "Weekly rent"); f.Error != "The cap was lowered meanwhile." {
		t.Errorf("the field says %q", f.Error)
	}
}

func TestWhoCannotListIsTold(t *testing.T) {
	for _, tc := range []struct {
		name, want string
		edit       func(*uitest.Desk, *fake) ui.Route
	}{
		{"no host", "You do not have the host role yet", func(d *uitest.Desk, _ *fake) ui.Route {
			d.Person.Roles = marketplace.RoleVolunteer
			return ui.To(ui.PageListRoom)
		}},
		{"no cap", "The rent cap has not been set yet", func(_ *uitest.Desk, f *fake) ui.Route {
			f.policies = nil
			return ui.To(ui.PageListRoom)
		}},
		{"another's room", "You cannot edit this listing", func(_ *uitest.Desk, f *fake) ui.Route {
			f.room.Mine = false
			return ui.ToID(ui.PageListRoom, marketplace.ID{7})
		}},
		{"a failure", "The database is damaged.", func(_ *uitest.Desk, f *fake) ui.Route {
			f.err = marketplace.Errorf(marketplace.Damaged, "The database is damaged.")
			return ui.To(ui.PageListRoom)
		}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			d, f := host(t), withRoom()
			start(t, d, f, tc.edit(d, f))
			uitest.Wants(t, d.Page(), tc.want)
		})
	}
}

func TestAFileThatIsNoPhotoIsNamed(t *testing.T) {
	d := host(t)
	d.Pick = filepath.Join(t.TempDir(), "letter.jpg")
	if err := os.WriteFile(d.Pick, []byte("Dear host"), 0o600); err != nil {
		t.Fatal(err)
	}
	start(t, d, market(), ui.To(ui.PageListRoom).Set("step", "photos"))
	uitest.Press(t, d, "Add a photo")
	b := uitest.Find(d.Window().Content(), func(b *xwidget.Banner) bool {
		return strings.HasPrefix(b.Message, "letter.jpg: Settle cannot open this type of file. Choose a JPEG, PNG or WebP photo.")
	})
	if b == nil {
		t.Errorf("it says\n%s", uitest.Said(d.Page()))
	}
}

// beside is a screen as it stands in the window, right of the navigation.
type beside struct{ ui.Screen }

func (b beside) Content() fyne.CanvasObject {
	return xwidget.Stack(xwidget.NewSurface(look.ColorPage), xwidget.Inset(0, 0, 0, look.NavWidth, b.Screen.Content()))
}

func TestPictures(t *testing.T) {
	for _, step := range []string{"home", "room"} {
		d := host(t)
		r := ui.ToID(ui.PageListRoom, marketplace.ID{7}).Set("step", step)
		uitest.Shot(t, d, "listroom-"+step, beside{listroom.New(d, withRoom(), r)})
	}
}
