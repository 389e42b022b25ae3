//go:build trials

package main

import (
	"bytes"
	"compress/zlib"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"settle.example/settle/app/demo"
	"settle.example/settle/app/replication"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/sqlite"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// demoYear is the demo with its nights as figures_recount_test.go counts them.
type demoYear struct {
	store  *sqlite.Store
	today  core.Date
	nights []night
	late   core.Date // the one night that was noted afterwards
}

// TestEveryFigureOfTheDemoAgreesWithARecount adds to the demo a rent that was agreed in mid-stay and a night that was
// noted months later.
func TestEveryFigureOfTheDemoAgreesWithARecount(t *testing.T) {
	t.Setenv("SETTLE_KEYRING", "off")
	ctx, dir, now := t.Context(), t.TempDir(), scriptNow().AddDate(0, 0, -3)
	if err := demo.Build(ctx, dir, must(assets.Builtin()), now, nil); err != nil {
		t.Fatal(err)
	}
	s := must(sqlite.Open(ctx, dir, sqlite.Options{Now: func() time.Time { return now }}))
	defer s.Close()
	staying := must(s.Bookings(ctx, bookings.BookingFilter{Text: "Ifeoma Okeke"}))[0]
	must(s.Do(ctx, bookings.ProposeChange{Booking: staying.Booking, Side: core.SideGuest, Week: 6001}))
	must(s.Do(ctx, bookings.AnswerChange{Booking: staying.Booking, Agree: true}))
	agreed := map[core.ID]rate{staying.Booking: {core.DateOf(now), 6001}}
	early := must(s.Bookings(ctx, bookings.BookingFilter{Text: "Marisol Dizon"}))[0]
	must(s.Do(ctx, bookings.MarkArrived{Booking: early.Booking, On: early.ArrivedOn - 1}))
	now = scriptNow()

	y := &demoYear{store: s, today: core.DateOf(now), late: early.ArrivedOn - 1}
	policies := map[core.Ref]core.Cap{}
	for _, policy := range must(s.CapPolicies(ctx)) {
		policies[policy.Ref] = policy.Cap
	}
	for _, row := range must(s.Bookings(ctx, bookings.BookingFilter{Limit: 500})) {
		b := must(s.BookingDetail(ctx, row.Booking))
		counted := nightsOf(&b, agreed[b.Booking], averageOf(policies[b.Fold.Cap], must(s.RoomDetail(ctx, b.Room)).Facts), y.today)
		y.nights = append(y.nights, counted...)
		n, rent := nights.SleptBy(&b.Fold, y.today)
		expect.Equal(t, n, total(counted).Nights, b.Guest)
		expect.Equal(t, int(rent), total(counted).Rent, b.Guest)
	}
	if len(y.nights) < 1500 {
		t.Fatalf("only %d nights were counted", len(y.nights))
	}
	t.Run("reports", y.reports)
	t.Run("files", y.files)
	t.Run("pages", y.pages)
	t.Run("export", y.export)
	t.Run("tax", y.tax)
}

func total(nights []night) tally { return tallies(nights, func(night) string { return "" })[""] }

func (y *demoYear) within(from, to core.Date) []night {
	return slices.DeleteFunc(slices.Clone(y.nights), func(n night) bool { return n.on < from || n.on >= to })
}

// ctl runs settlectl on a store's folder, and reads its JSON into answer unless that is nil.
func ctl(t *testing.T, s *sqlite.Store, answer any, args ...string) {
	t.Helper()
	args = append([]string{"--data", s.Dir(), "--now", scriptNow().Format(time.RFC3339), fmt.Sprint("--json=", answer != nil)}, args...)
	var out, said bytes.Buffer
	if code := call((&cli.Env{Ctx: t.Context(), Out: &out, Err: &said}), args); code != cli.ExitDone {
		t.Fatalf("%v ended with %d: %s", args, code, &said)
	}
	if answer != nil {
		if err := json.Unmarshal(out.Bytes(), answer); err != nil {
			t.Fatal(err)
		}
	}
}

func (y *demoYear) reports(t *testing.T) {
	for _, by := range []string{"month", "host_org", "guest_org", "area", "staff_group", "month,host_org,guest_org,area,staff_group"} {
		for _, c := range []struct {
			from, to core.Date
			internal bool
			later    int
		}{{y.today - 400, y.today + 400, true, 0}, {y.late, y.late + 100, true, 1}, {y.today - 250, y.today + 9, false, 0}} {
			var got struct {
				Rows []struct {
					tally
					Month, Area string
					Host        string `json:"host_org"`
					Guest       string `json:"guest_org"`
					Group       string `json:"staff_group"`
				}
				Total int `json:"total_nights"`
				Later int `json:"noted_later"`
			}
			ctl(t, y.store, &got, "report", "nights", "--by", by, "--from", c.from.String(), "--to", c.to.String(), fmt.Sprint("--internal=", c.internal))
			nights := y.within(c.from, c.to)
			rows := tallies(nights, func(n night) string { return n.under(by) })
			expect.Len(t, got.Rows, len(rows), by)
			expect.Equal(t, got.Total, total(nights).Nights, by)
			expect.Equal(t, got.Later, c.later, by)
			for _, r := range got.Rows {
				want := rows[r.Month+r.Host+r.Guest+r.Area+r.Group]
				if !c.internal { // what is withheld reads as zero
					if r.Nights == 0 || want.People < 8 {
						want = tally{Planned: want.Planned}
					}
					if want.People = (want.People + 2) / 5 * 5; r.Planned == 0 {
						want.Planned = 0
					}
				}
				expect.Equal(t, r.tally, want, by)
			}
		}
	}
}

// files reads each format back, by the name of its file alone.
func (y *demoYear) files(t *testing.T) {
	rows := tallies(y.nights, func(n night) string { return n.on.Time().Format("January 2006") })
	rows["Total"] = total(y.nights)
	cells := func(rows [][]string) string { return strings.Join(slices.Concat(rows...), " ") }
	for name, read := range map[string]func([]byte) string{
		"nights.txt":  func(b []byte) string { return string(b) },
		"nights.csv":  func(b []byte) string { return cells(must(csv.NewReader(bytes.NewReader(b)).ReadAll())) },
		"nights.html": func(b []byte) string { return regexp.MustCompile(`<[^>]*>`).ReplaceAllString(string(b), " ") },
		"nights.pdf":  textOfPDF,
		"nights.XLSX": func(b []byte) (text string) {
			book := must(excelize.OpenReader(bytes.NewReader(b)))
			defer book.Close()
			for _, sheet := range book.GetSheetList() {
				text += cells(must(book.GetRows(sheet))) + " "
			}
			return text
		},
	} {
		path := filepath.Join(t.TempDir(), name)
		ctl(t, y.store, nil, "report", "nights", "--internal", "--by", "month", "--out", path)
		text := strings.Join(strings.Fields(strings.NewReplacer("£", "", ",", "").Replace(read(must(os.ReadFile(path))))), " ")
		for label, r := range rows {
			if want := fmt.Sprintf("%s %d %d %d %.2f %.2f", label, r.Nights, r.Planned, r.People, float64(r.Rent)/100, float64(r.Saving)/100); !strings.Contains(text, want) {
				t.Fatalf("%s lacks %q:\n%s", name, want, text)
			}
		}
		if name != "nights.csv" && !strings.Contains(text, "1 of these nights was recorded after the end of the month.") {
			t.Errorf("%s does not tell of the late night", name)
		}
	}
}

// textOfPDF is the ASCII of the texts that a PDF draws.
func textOfPDF(pdf []byte) string {
	var texts []string
	drawn, other := regexp.MustCompile(`\((.*)\) ?Tj`), regexp.MustCompile(`[^ -~]`)
	for stream := range bytes.SplitSeq(pdf, []byte("\nstream\n")) {
		if z, err := zlib.NewReader(bytes.NewReader(stream)); err == nil {
			for _, m := range drawn.FindAllSubmatch(must(io.ReadAll(z)), -1) {
				texts = append(texts, other.ReplaceAllString(string(m[1]), ""))
			}
		}
	}
	return strings.Join(texts, " ")
}

// pages checks what the window reads: the stays behind each month, and the tiles of the home page.
func (y *demoYear) pages(t *testing.T) {
	months := tallies(y.nights, func(n night) string { return n.under("month") })
	for month, want := range months {
		got := tally{People: want.People}
		for _, s := range must(y.store.Stays(t.Context(), nights.Filter{WithMonth: must(core.ParseDate(month + "-01"))})) {
			got.Nights, got.Planned = got.Nights+s.Paid.Nights(), got.Planned+s.Planned.Nights()
			got.Rent, got.Saving = got.Rent+int(s.Rent()), got.Saving+int(s.Saving())
		}
		expect.Equal(t, got, want, month)
	}
	staying := 0
	for _, b := range must(y.store.Bookings(t.Context(), bookings.BookingFilter{Mine: true, States: []core.BookingState{core.StateArrived}})) {
		staying += b.People
	}
	if home := must(y.store.Today(t.Context())); home.NightsMonth != months["2026-11"].Nights || home.StayingNow != staying {
		t.Errorf("home says %d nights and %d staying, want %d and %d", home.NightsMonth, home.StayingNow, months["2026-11"].Nights, staying)
	}
}

// export checks that no planned night of an exported room is free in another system.
func (y *demoYear) export(t *testing.T) {
	dir := t.TempDir()
	ctl(t, y.store, nil, "export", dir)
	rooms := string(must(os.ReadFile(filepath.Join(dir, "rooms.csv"))))
	taken := must(csv.NewReader(bytes.NewReader(must(os.ReadFile(filepath.Join(dir, "unavailable.csv"))))).ReadAll())
	checked := 0
	for _, n := range y.nights {
		if room, on := n.of.Room.String(), n.on.String(); !n.slept && strings.Contains(rooms, room) {
			checked++
			if !slices.ContainsFunc(taken, func(r []string) bool { return r[0] == room && r[1] <= on && on < r[2] }) {
				t.Errorf("%s is free on %s", n.of.RoomTitle, on)
			}
		}
	}
	if checked == 0 {
		t.Error("no exported room has a planned night")
	}
}

// tax checks each host's page on a new computer of theirs, whose report must be the founder's too.
func (y *demoYear) tax(t *testing.T) {
	type year struct {
		Nights   int
		Earned   int `json:"earned_pence"`
		Expected int `json:"expected_pence"`
	}
	hosts, rooms := map[string]map[string]year{}, map[string]core.ID{}
	for _, n := range y.nights {
		host, first := n.of.HostName, n.on.Time().Year()
		if host == "" {
			continue
		}
		if n.on.String()[5:] < "04-06" {
			first--
		}
		if hosts[host] == nil {
			hosts[host], rooms[host] = map[string]year{}, n.of.Room
		}
		from := fmt.Sprint(first, "-04-06")
		sum := hosts[host][from]
		if sum.Expected += n.rent; n.slept {
			sum.Nights, sum.Earned = sum.Nights+1, sum.Earned+n.rent
		}
		hosts[host][from] = sum
	}
	if len(hosts) < 5 {
		t.Fatalf("only %d hosts", len(hosts))
	}
	for host, want := range hosts {
		room := must(y.store.RoomDetail(t.Context(), rooms[host]))
		s, tax := y.store, []string{"tax", "--for", room.HostPerson().String()}
		if host != "Lucy Amankwah" { // who cannot be invited while her placements are stopped
			s, tax = y.computerOf(t, room.HostPerson()), []string{"tax"}
		}
		var years []struct {
			year
			From string
		}
		ctl(t, s, &years, tax...)
		got := map[string]year{}
		for _, r := range years {
			if r.Expected > 0 {
				got[r.From] = r.year
			}
		}
		if !maps.Equal(got, want) {
			t.Errorf("the tax page of %s says %v, want %v", host, got, want)
		}
		f := nights.Filter{By: nights.ByMonth}
		if report, err := s.Nights(t.Context(), f); !must(s.Me(t.Context())).Roles.Has(core.FullRoles) {
			if core.CodeOf(err) != core.NotAllowed {
				t.Errorf("%s can read the scheme's report (%v)", host, err)
			}
		} else if !slices.Equal(must(report, err), must(y.store.Nights(t.Context(), f))) {
			t.Errorf("the computer of %s has another report", host)
		}
	}
}

func (y *demoYear) computerOf(t *testing.T, person core.ID) *sqlite.Store {
	t.Helper()
	file := filepath.Join(t.TempDir(), "invitation")
	ctl(t, y.store, nil, "invite", "--for", person.String(), "--out", file, "--address", "127.0.0.1:7946")
	s := must(sqlite.Join(t.Context(), t.TempDir(), must(replication.ReadInvitation(file)).Invitation, sqlite.Options{Now: scriptNow}))
	t.Cleanup(func() { _ = s.Close() })
	if err := give(t.Context(), y.store, s); err != nil {
		t.Fatal(err)
	}
	return s
}
