package setup_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/rentcap"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

func TestAFoundedSystemHasTheReferenceDatasOrganisationsAndCap(t *testing.T) {
	ctx := context.Background()
	ref, err := assets.Builtin()
	if err != nil {
		t.Fatal(err)
	}
	now := time.Date(2026, 11, 21, 9, 0, 0, 0, time.UTC)
	s, err := setup.Found(ctx, t.TempDir(), ref, setup.Founding{
		System: "Surrey rehearsal", Person: "Siân Rees", Org: "RA2", Roles: core.RoleLead, Rehearsal: true,
	}, sqlite.Options{Now: func() time.Time { return now }})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	orgs, err := s.Organisations(ctx)
	if err != nil || len(orgs) != len(ref.SystemOf(assets.SurreyBoard)) {
		t.Fatalf("%d organisations, %v; want %d", len(orgs), err, len(ref.SystemOf(assets.SurreyBoard)))
	}
	caps, err := s.CapPolicies(ctx)
	if err != nil || len(caps) != 1 {
		t.Fatalf("%d policies, %v; want 1", len(caps), err)
	}
	limit, _, ok := caps[0].Limit("Guildford")
	if !ok || limit != 13866 {
		t.Fatalf("the cap of Guildford is %v, want £138.66", limit)
	}
}

func TestAnOrganisationThatIsNotInTheListIsRefused(t *testing.T) {
	ref, err := assets.Builtin()
	if err != nil {
		t.Fatal(err)
	}
	_, err = setup.Found(context.Background(), t.TempDir(), ref, setup.Founding{System: "S", Person: "P", Org: "ZZZ"}, sqlite.Options{})
	if core.CodeOf(err) != core.Invalid {
		t.Fatalf("got %v", err)
	}
}

var (
	setUpDay   = core.NewDate(2027, time.January, 4)
	onSetUpDay = sqlite.Options{Now: func() time.Time { return setUpDay.Time().Add(9 * time.Hour) }}
)

func england(t *testing.T) *assets.Reference {
	t.Helper()
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	return ref
}

func setUp(t *testing.T, f setup.Founding) *sqlite.Store {
	t.Helper()
	f.System, f.Person, f.Rehearsal = "Practice", "Ada Price", true
	s, err := setup.Found(t.Context(), t.TempDir(), england(t), f, onSetUpDay)
	expect.NoError(t, err)
	t.Cleanup(func() { expect.NoError(t, s.Close()) })
	return s
}

func viewOf(t *testing.T, s *sqlite.Store) *assets.Reference {
	t.Helper()
	ref, err := s.Reference(t.Context())
	expect.NoError(t, err)
	return ref
}

// importRooms takes rows of reference, organisation, postcode and weekly rent.
func importRooms(t *testing.T, s *sqlite.Store, rows ...string) (*intake.Plan, []rooms.RoomRow) {
	t.Helper()
	table, err := intake.ReadList("rooms.csv", []byte("ref,host_org,outcode,rent_week_gbp\n"+strings.Join(rows, "\n")), "", nil)
	expect.NoError(t, err)
	options := intake.RoomsBy(viewOf(t, s))
	options.All = map[string]string{intake.AskSupply: "home"}
	plan, err := intake.PlanRooms(t.Context(), s, table, options)
	expect.NoError(t, err)
	_, err = plan.Apply(t.Context(), s, nil)
	expect.NoError(t, err)
	rooms, err := s.Rooms(t.Context(), rooms.RoomFilter{})
	expect.NoError(t, err)
	return plan, rooms
}

func TestATrustOfEveryBoardGetsItsLocalCap(t *testing.T) {
	cases := []struct {
		board, trust, outcode, area string
		limit                       core.Pence
	}{
		{"QYG", "RBL", "CH49", "Wirral", 8688},
		{"QNC", "RJE", "ST4", "Staffordshire North", 8426},
		{"QOC", "RL1", "SY10", "Shropshire", 9415},
		{"QJM", "RWD", "LN2", "Lincoln", 8726},
		{"QK1", "RWE", "LE1", "Leicester", 10195},
		{"QWU", "RJC", "CV34", "Warwickshire South", 10834},
		{"QGH", "RLQ", "HR1", "Herefordshire", 9264},
		{"QMF", "R1H", "E1", "Inner East London", 20018},
		{"QKK", "RJ1", "SE1", "Inner South East London", 18346},
		{"QWE", "RJ6", "CR7", "Outer South London", 14573},
		{"QKS", "RN7", "DA2", "North West Kent", 12179},
		{"QT6", "REF", "TR1", "Kernow West", 10496},
		{"QJK", "RA9", "TQ2", "South Devon", 9990},
		{"QSL", "RH5", "TA1", "Taunton and West Somerset", 10936},
		{"QUY", "RA7", "BS2", "Bristol", 12739},
		{"QOX", "RD1", "BA1", "Bath", 13599},
		{"QVV", "R0D", "BH7", "Bournemouth", 10735},
		{"QRL", "R1F", "PO30", "Isle of Wight", 8196},
		{"QR1", "RTE", "GL1", "Gloucester", 10139},
		{"QE1", "RTX", "LA1", "Lancaster", 9775},
		{"QHM", "R0B", "SR4", "Sunderland", 8264},
		{"QOQ", "RCB", "YO31", "York", 11197},
		{"QWO", "RR8", "LS9", "Leeds", 9730},
		{"QHL", "RQ3", "B4", "Birmingham", 10263},
		{"QOP", "R0A", "M13", "Central Greater Manchester", 11157},
		{"QJ2", "RFS", "S44", "Chesterfield", 9220},
		{"QPM", "RNQ", "NN16", "Northants Central", 10182},
		{"QT1", "RK5", "NG17", "North Nottingham", 9162},
		{"QF7", "RCU", "S10", "Sheffield", 9007},
		{"QUA", "RBK", "WS2", "Black Country", 9012},
		{"S1Y5D", "RC9", "LU4", "Luton", 11565},
		{"D7T5G", "RAJ", "SS16", "South West Essex", 13290},
		{"T6Y0W", "RCX", "PE30", "Kings Lynn", 10473},
		{"Z9B2Z", "R1K", "HA1", "North West London", 15968},
		{"S0E4D", "RHW", "RG1", "Reading", 12663},
		{"S9B9J", "RA2", "GU2", "Guildford", 13866},
	}
	expect.Len(t, cases, len(england(t).Boards()))
	for _, c := range cases {
		t.Run(c.board, func(t *testing.T) {
			s := setUp(t, setup.Founding{Org: c.trust})
			ref := viewOf(t, s)
			for _, board := range ref.Boards() {
				expect.Equal(t, ref.InSystem(board.Code), board.Code == c.board, board.Name)
			}
			orgs, err := s.Organisations(t.Context())
			expect.NoError(t, err)
			expect.Len(t, orgs, len(ref.SystemOf(c.board)))
			for _, o := range orgs {
				expect.Len(t, slices.DeleteFunc(o.Successors, ref.InSystem), 0, "successors outside the system")
			}
			areas, local := ref.AreasLocalFirst(ref.Areas())
			expect.Equal(t, slices.Contains(areas[:local], c.area) && local < 30, true, "local areas")
			where := "," + c.trust + "," + c.outcode + ","
			plan, rooms := importRooms(t, s, "at"+where+c.limit.String(), "over"+where+(c.limit+1).String())
			expect.Len(t, rooms, 1)
			expect.Equal(t, rooms[0].Area, c.area)
			expect.Equal(t, rooms[0].CapWeek, c.limit)
			expect.Equal(t, plan.Rejected[0].Code, core.OverCap)
		})
	}
}

func TestWhichOrganisationsANewSystemRecords(t *testing.T) {
	for name, c := range map[string]struct {
		given      setup.Founding
		has, lacks string
	}{
		"Surrey keeps its neighbours":     {setup.Founding{Org: "RA2"}, "RVR", "QWE"},
		"a neighbour without a board":     {setup.Founding{Org: "RVR"}, "RA2", "RR8"},
		"a neighbour in its own board":    {setup.Founding{Org: "RVR", Board: "QWE"}, "RJ7", "RA2"},
		"a trust that serves two boards":  {setup.Founding{Org: "RDU", Board: "S0E4D"}, "RDU", "S9B9J"},
		"a board itself":                  {setup.Founding{Org: "QWO"}, "RR8", "RA2"},
		"a predecessor of a merged trust": {setup.Founding{Org: "RH5"}, "RA4", "RA2"},
	} {
		ref := viewOf(t, setUp(t, c.given))
		expect.Equal(t, ref.InSystem(c.has), true, name)
		expect.Equal(t, ref.InSystem(c.lacks), false, name)
	}
	expect.Len(t, setup.Organisations(england(t)), 21)
}

func TestASurreySystemKeepsItsAreasUntilTheCoordinatorActs(t *testing.T) {
	first := rentcap.FirstCap(england(t), setUpDay)
	first.Areas = slices.DeleteFunc(first.Areas, func(a core.CapArea) bool { return a.Area != "Outer South West London" })
	s, err := sqlite.Found(t.Context(), t.TempDir(), sqlite.Founding{
		System: "Surrey", Person: "Ada Price", Org: "RA2", Rehearsal: true, Orgs: setup.Organisations(england(t)), Cap: first,
	}, onSetUpDay)
	expect.NoError(t, err)
	defer func() { expect.NoError(t, s.Close()) }()
	_, rooms := importRooms(t, s, "A,RA2,W4,100", "B,RA2,LS6,70")
	expect.Len(t, rooms, 1) // Leeds has no cap yet, and none is guessed
	expect.Equal(t, rooms[0].Area, "Outer South West London")

	home, err := s.Today(t.Context())
	expect.NoError(t, err)
	offer := home.Tasks[slices.IndexFunc(home.Tasks, func(task command.Task) bool { return task.Kind == "add_areas" })]
	_, err = s.Do(t.Context(), offer.Ways()[0].Do)
	expect.NoError(t, err)
	plan, _ := importRooms(t, s, "A,RA2,W4,100")
	expect.Equal(t, plan.Unchanged, 1)
	mismatches, err := s.AreaMismatches(t.Context())
	expect.NoError(t, err)
	expect.Len(t, mismatches, 1)
	expect.Equal(t, mismatches[0].Expected.Area, "Inner West London")

	// The new rent is too high for the old area, and the old cap lacks the new area.
	_, rooms = importRooms(t, s, "A,RA2,W1T,170")
	expect.Equal(t, rooms[0].Area, "Central London")
	expect.Equal(t, rooms[0].Week, 17000)
	void, err := s.Audit(t.Context())
	expect.NoError(t, err)
	expect.Len(t, void, 0)
}
