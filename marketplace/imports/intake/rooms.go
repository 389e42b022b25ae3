package intake

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// RoomOptions configure an import of rooms. The zero value works for a file with the usual column names.
type RoomOptions struct {
	Mapping Mapping // nil: found by Understand
	Answers
	// Source distinguishes this list's references from those of other lists, so that a second import finds the same
	// rooms. The default is each row's organisation.
	Source string
	// Unavailable is a table of the dates on which rooms are not free; nil for none.
	Unavailable *Table
	// Position finds an outcode, for rows without a latitude and longitude; nil knows none.
	Position func(outcode string) (lat, lon float64, ok bool)
	// Area returns the rental area in which homes of an outcode usually lie, for rows that name none, and whether
	// somebody should check it; nil knows none.
	Area func(outcode string) (area string, check, ok bool)
	// AreaNamed returns a rental area by its name, whatever its case and marks; where it is nil what is written is the area.
	AreaNamed func(text string) (area string, ok bool)
	// Trust returns the code of an organisation by its code or what people call it; where it is nil what is written is the code.
	Trust func(text string) (code string, ok bool)

	checkArea func(outcode, named string) (area, warning string, err error) // set by RoomsBy
	expected  map[string]imports.ImportPerson                               // set by SignUps
	hosts     *Plan                                                         // set by [PlanRoomsAndHosts]
	onePass   bool                                                          // the same pass imports the people
	photos    map[int][]core.RoomPhotoAdded                                 // set by SignUps
}

// unlimitedNights is the maximum stay from which a listing counts as having no maximum.
const unlimitedNights = 1200

const howToNameList = "If this is a different building, enter a list name, like “Oak House”. In settlectl, use --source."

// PlanRooms plans an import of rooms with a dry run, and changes nothing. A room goes live with its guards pending, and
// the leads manage it. A room over its area's cap, or without a rent, is rejected, but see [AskDraft].
func PlanRooms(ctx context.Context, store Store, t *Table, o RoomOptions) (*Plan, error) {
	read, err := readingFor(t, RoomColumns, o.Mapping, o.Answers)
	if err != nil {
		return nil, err
	}
	p := newPlan(t, read, RoomColumns)
	p.newHosts = map[int]bool{}
	blocked := &unavailable{}
	if o.Unavailable != nil {
		if blocked, err = readUnavailable(o.Unavailable, o.Answers); err != nil {
			return nil, err
		}
	}
	hosts, err := newHostList(ctx, store, t, read, &o)
	if err != nil {
		return nil, err
	}
	p.hostList, p.withheld = hosts, map[int]string{}
	var erased erasedMembers
	if _, err := store.Do(ctx, inspection(erased.read)); ctx.Err() != nil {
		return nil, stopped(ctx.Err())
	} else if err != nil {
		return nil, err
	}
	var policy safety.Policy
	if read.says("approved") {
		if err := inspect(ctx, store, func(v command.View) (err error) {
			policy, err = safety.PolicyOf(v)
			return err
		}); err != nil {
			return nil, err
		}
	}
	own, err := ownRecords(ctx, store, t, read, command.View.Room)
	if err != nil {
		return nil, err
	}
	p.isOwnExport = len(own) > 0
	var takeWomen []int
	hostNames := map[int]string{}
	p.untyped = map[int]bool{}
	alike, postcodes, byHost, keptReference := map[string]int{}, map[string]bool{}, false, false
	err = p.gather(ctx, store, "room", func(source *Row) (*reader, command.Command, [16]byte) {
		r := newReader(t, read, RoomColumns, source)
		c := r.room(o)
		if c.InHome {
			hostNames[source.Line] = r.hostName()
		}
		if len(postcodes) < 2 {
			postcodes[strings.ToUpper(strings.ReplaceAll(r.text("outcode"), " ", ""))] = true
		}
		offered, outside := r.offeredNights()
		r.offered, c.Unavailable = offered, append(outside, blocked.ranges[c.Reference]...)
		if room := own[source.Line]; room != nil {
			hosts.linkExported(&r, &c, room)
			byHost = true
			return &r, c, c.Facts.Import
		}
		known := hosts != nil && hosts.link(&r, &c, o.Source, offered)
		if c.Owner.IsZero() && !r.gainsHost && r.hostName() == "" && !r.saysType(c.Facts.Supply) {
			p.untyped[source.Line] = true
		} else if r.leftOut == "" {
			p.hasTypes = true
		}
		if !c.Owner.IsZero() || r.gainsHost {
			r.followUps = append(r.hostChecks(c.Owner, policy.Host), r.followUps...)
		}
		r.gainsHost = r.gainsHost || o.hosts.changesLine(source.Line)
		if r.newHost && r.reason == "" {
			p.newHosts[source.Line] = true
		}
		if c.Facts.Features.Has(core.WomenGuests) {
			takeWomen = append(takeWomen, source.Line)
		}
		if why := o.hosts.heldBack(source.Line); why != "" {
			r.fail("phone", "%s", why)
		}
		hasReference := c.Reference != ""
		if hosts != nil && hosts.isAnswerID(&r, &c) && (known || !c.Owner.IsZero()) {
			c.Reference, p.AnswerIDs = "", true
		}
		keptReference = keptReference || c.Reference != "" && r.leftOut == "" && r.reason == ""
		if known {
			byHost = true
			return &r, c, [16]byte{}
		}
		if !hasReference {
			// A room without a host needs a key. It is made of what everybody may know of the room.
			first := unhostedRef(c.Facts.Outcode, c.Words.Title, 1)
			alike[first]++
			refOf := func(title string) string { return unhostedRef(c.Facts.Outcode, title, alike[first]) }
			c.Facts.Import = r.keyFrom("title", c.Words.Title, func(title string) [16]byte {
				return importKey(core.AggregateRoom, o.Source, c.Facts.HostOrg, refOf(title))
			})
			r.addOldTrustKey(core.AggregateRoom, o.Source, refOf(c.Words.Title))
		}
		if r.leftOut == "" && slices.ContainsFunc(append(r.formerKeys, c.Facts.Import), func(key [16]byte) bool { return erased.rooms[key] }) {
			r.leftOut = aboutErasedRoom
		}
		return &r, c, c.Facts.Import
	})
	p.AnswerIDs = p.AnswerIDs && !keptReference
	if hosts != nil {
		err, p.Remarks = cmp.Or(err, hosts.err), append(p.Remarks, hosts.doubts()...)
		p.knownHosts = hosts.byLine
		for line, host := range hosts.byLine {
			if hosts.corrected[host] {
				p.newHosts[line] = true
			}
		}
	}
	if err != nil {
		return nil, err
	}
	// One new postcode is a correction. If most rooms would move, this is another building with the same room numbers.
	if n := len(p.moved); o.Source == "" && !byHost && 2*n > p.Updated+p.Unchanged && (n > 1 || o.All["outcode"] != "") {
		return nil, core.Errorf(core.Refused, "%s %s If the old postcode was wrong, change it on the My "+
			"rooms page first.",
			p.moved[0], howToNameList)
	}
	if err := p.checkAddresses(o.Source != "" || byHost); err != nil {
		return nil, err
	}
	// Without an address only the outcode is stored, so another building in the same district looks like the same one.
	if n := p.Updated + p.Unchanged - p.buildings.confirmed - len(p.buildings.moved); o.Source == "" && !byHost && n > 0 && len(postcodes) == 1 && (len(t.Rows) > 1 || o.All["outcode"] != "") {
		text := fmt.Sprintf("Settle has matched %s of these rooms to rooms that are already listed. "+
			"Settle treats 2 buildings as the same if their postcodes have the same first part. "+
			"%s If you have already imported this list and it changed the wrong rooms, undo that import first.",
			plural.Number(n), howToNameList)
		p.CheckBuilding, p.Remarks = true, append([]Remark{{Text: text}}, p.Remarks...)
	}
	blocked.remarks(p)
	p.askMonthly()
	p.noteDrafts(hostNames)
	if len(takeWomen) > 0 {
		p.caution("Your list says that some rooms are for women (%s), so their listings will say “Women guests only”. "+
			"If that is wrong, or if only women live there, change the listing’s features.", linesNamed(takeWomen))
	}
	p.cautionWithheld()
	for _, r := range p.Rejected {
		delete(p.newHosts, r.Line)
	}
	return p, nil
}

// unhostedRef stands for the reference of the nth room with a title.
func unhostedRef(outcode, title string, nth int) string {
	return fmt.Sprint("\x00", outcode, "\x00", written.Fold(title), "\x00", nth)
}

func (r *reader) room(o RoomOptions) imports.ImportRoom {
	ref, org, outcode := r.text("ref"), r.org("host_org", o.Org, o.Trust), r.outcode()
	week := r.weeklyRent()
	c := imports.ImportRoom{
		Facts: core.RoomFacts{
			HostOrg: org, Supply: r.supply(), Outcode: outcode, Area: r.area(outcode, &o), Bed: r.bed(),
			Guests:    r.whole("max_guests", 1, 20),
			MinNights: r.nights("min_nights", time.Time{}, unlimitedNights), MaxNights: r.maxNights(),
			Import: r.referenceKey(core.AggregateRoom, o.Source, org, ref),
		},
		Reference: ref, Number: r.roomNumber(ref), Week: week, AreaSuggested: r.text("rental_area") == "",
		RentToAgree: r.mayBeDraft(), Photos: o.photos[r.row.Line],
	}
	if f := &c.Facts; f.MaxNights > 0 && f.MinNights > f.MaxNights {
		r.fail("min_nights", "The minimum stay (%d nights) is longer than the maximum stay (%d). Correct one of them.", f.MinNights, f.MaxNights)
	}
	c.InHome = r.hostName() != "" || c.Facts.Supply == core.SupplyHome && r.text("supply") != ""
	c.Facts.Cell = r.cell(c.Facts.Outcode, o.Position)
	c.Facts.Bathroom, c.DoubtsBathroom = r.bathroom()
	c.Facts.Features, c.Known = r.features()
	c.Facts.Household = r.residents()
	c.Facts.Included, c.Includes = r.included()
	c.Safety, c.Address = r.alarms(), r.address()
	r.roomChecks(&c)
	c.Words = rooms.RoomWords{
		Title: r.text("title"), HouseRules: r.text("house_rules"),
		Description: strings.TrimSpace(r.texts("description")), HouseholdNotes: r.householdNotes(),
	}
	c.Commutes = r.commutes(org)
	return c
}

var (
	roomNumberHeading = regexp.MustCompile(`^(room|rm|bedroom) ?(no|nr|num|number)?$`)
	shortRoomNumber   = regexp.MustCompile(`^(?i:room |rm )?((?:[A-Za-z][-./ ]?|[A-Z]{2})?\d{1,4}(?:[-./]\d{1,3})?[A-Za-z]?)$`)
)

// roomNumber returns a reference that is clearly only a room number. Any other may hold a name or an address.
func (r *reader) roomNumber(ref string) string {
	if m := shortRoomNumber.FindStringSubmatch(ref); m != nil && roomNumberHeading.MatchString(written.Fold(r.heading("ref"))) {
		return m[1]
	}
	return ""
}

// askMonthly warns that rents may be monthly if most are over the cap and none has a unit.
func (p *Plan) askMonthly() {
	over := 0
	for _, r := range p.Rejected {
		if r.Code == core.OverCap {
			over++
		}
	}
	if over > 2 && over*2 > len(p.table.Rows) && p.Reading.RentPeriodMissing() {
		p.Remarks = append(p.Remarks, Remark{Text: "Most of these rents are over the weekly rent cap. " +
			"If they are monthly rents, change the rent period, or change the column’s heading to “Rent a month”."})
	}
}

// maxNights returns the maximum stay, or 0 if it is longer than a calendar allows.
func (r *reader) maxNights() int {
	n := r.nights("max_nights", time.Time{}, 1_000_000)
	if n >= unlimitedNights {
		return 0
	}
	// People who write 1125 mean that they set no limit: sites that let rooms use it so.
	return n
}

// outcode returns the first half of a postcode, also of one at the end of an address; the second is not kept.
func (r *reader) outcode() string {
	s := r.needed("outcode")
	out, ok := outcodeIn(s)
	if !ok && s != "" {
		r.fail("outcode", "%q is not a postcode. Enter at least the first part, like GU2.", spreadsheet.Short(s))
	}
	return out
}

// cell returns the position, kept to a hundredth of a degree.
func (r *reader) cell(outcode string, position func(string) (lat, lon float64, ok bool)) core.Cell {
	lat, okLat := r.degrees("lat", 90)
	lon, okLon := r.degrees("lon", 180)
	if okLat != okLon {
		r.fail("lat", "Enter both the latitude and the longitude, or leave both empty.")
	}
	if !okLat && position != nil {
		lat, lon, okLat = position(outcode)
	}
	if !okLat {
		r.fail("outcode", "Settle cannot find the location of %s. Check the first part of the postcode, or enter the "+
			"latitude and longitude.", spreadsheet.Short(outcode))
	}
	return core.Cell{Lat: int32(math.Round(lat * 100)), Lon: int32(math.Round(lon * 100))}
}

// bed reads a kind of bed. A bare number of beds does not say which kind.
func (r *reader) bed() core.Bed {
	s := r.text("beds")
	bed := bedIn(s)
	if _, err := strconv.ParseFloat(withoutWords(s, countWords), 64); s != "" && err != nil && bed == core.BedUnknown {
		r.keep("beds", s)
	}
	return bed
}

var (
	largeBed = regexp.MustCompile(`(\b|\dx?|ft|super)(king|queen)(s?\b|size|bed)`) // unlike "parking"
	bedNames = regexp.MustCompile(`sofa|twin|(two |2 )?single|double|king|queen`)
)

func bedIn(s string) core.Bed {
	s, _ = withoutDenied(s, bedNames)
	switch {
	case strings.Contains(s, "sofa"):
		return core.BedSofa
	case strings.Contains(s, "twin"), strings.Contains(s, "two single"), strings.Contains(s, "2 single"):
		return core.BedTwin
	case strings.Contains(s, "single"):
		return core.BedSingle
	case strings.Contains(s, "double"), largeBed.MatchString(s):
		return core.BedDouble
	}
	return core.BedUnknown
}

// homes are words for a home, as lists of rooms have them in a column of types.
var homes = regexp.MustCompile(`home|house|lodg|flat|apartment|bungalow|studio|cottage|detached|terrace|maisonette|annexe?|private|family|host|room`)

// someonesHome finds "Staff home" and "Hosted by staff". "Student homes" and "Hosted by the trust" are residences.
var (
	someonesHome = regexp.MustCompile(`\b(homes?|homestay|hosts?|hosted|lodgers?|spare room|staff members?|member of staff)\b`)
	nobodysHome  = regexp.MustCompile(`\b(nurses|doctors|student|university|hospital|trust)( owned)? homes?\b|` +
		`\bhosted by (the )?(university|hospital|trust)$`)
	ofUniversity = regexp.MustCompile(`university|student|\bhalls?\b`)
	ofTrust      = regexp.MustCompile(`(trust|hospital|staff)(s?\b|acc|flat|hous|own|room)`)
	supplyNames  = regexp.MustCompile(`\b(home|host|university|student|hall|(nhs )?trust|hospital|staff)\w*`)
)

func supplyIn(cell string) (core.Supply, bool) {
	s, denied := withoutDenied(cell, supplyNames)
	switch {
	case someonesHome.MatchString(s) && !nobodysHome.MatchString(s):
		return core.SupplyHome, true
	case ofUniversity.MatchString(s):
		return core.SupplyUniversity, true
	case ofTrust.MatchString(s):
		return core.SupplyTrust, true
	}
	return core.SupplyHome, s == "" && !denied || homes.MatchString(s)
}

// residence finds an organisation's building under "Type of home".
var residence = regexp.MustCompile(`^(university|trust)$|^halls?\b|\b(student|university|staff|trust|hospital) (halls?|accommodation|residences?)\b`)

func (r *reader) supply() core.Supply {
	if r.text("supply") == "" && r.hostName() == "" && residence.MatchString(written.Fold(r.text("premises"))) {
		supply, _ := supplyIn(r.text("premises"))
		return supply
	}
	supply, ok := supplyIn(r.text("supply"))
	if !ok {
		r.fail("supply", "%q is not a type of accommodation. Enter “home”, “university” or “trust”.", spreadsheet.Short(r.text("supply")))
	}
	return supply
}

// saysType reports whether a row says whose room it is. "Studio" or "Private room" could be in a residence.
func (r *reader) saysType(supply core.Supply) bool {
	return supply != core.SupplyHome || r.read.all[AskSupply] != "" ||
		someonesHome.MatchString(written.Fold(r.text("supply")+" "+r.text("premises")))
}

// withTypes holds back each new room that has no host or type. A listed room's type never changes.
func (p *Plan) withTypes(rows []row) []row {
	return slices.DeleteFunc(rows, func(r row) bool {
		const reason = "This room has no host and no type. "
		switch {
		case !p.untyped[r.source.Line]:
			return false
		case p.hasTypes: // one answer for all rows would replace what the others say
			p.reject(r.source, AskSupply, core.Invalid, reason+"Enter its host, or put “home”, “trust” or “university” in a “Supply” column.")
		default:
			p.ask(AskSupply)
			p.reject(r.source, AskSupply, core.Invalid, reason+"Choose the type of these rooms.")
		}
		return true
	})
}

var featureColumns = []struct {
	field   string
	feature core.Features
}{
	{"lock", core.Lock},
	{"wifi", core.Wifi},
	{"kitchen", core.Kitchen},
	{"desk", core.Desk},
	{"washer", core.Washer},
	{"parking", core.Parking},
	{"linen", core.Linen},
	{"step_free", core.StepFree},
}

// FeatureColumns yields the heading of each yes or no column in a list of rooms, with its feature.
func FeatureColumns(yield func(string, core.Features) bool) {
	for _, c := range featureColumns {
		if !yield(c.field, c.feature) {
			return
		}
	}
}

// features returns the features that the row has, and those for which it has any value.
func (r *reader) features() (has, known core.Features) {
	has, known = r.household()
	for _, c := range featureColumns {
		yes, said := r.flag(c.field)
		if !said {
			continue
		}
		known |= c.feature
		if yes {
			has |= c.feature
		}
	}
	return has, known
}

// withBills finds "£130 incl. bills" and "Rent (all inclusive)" in folded text; withoutBills finds their denials.
var (
	withBills    = regexp.MustCompile(`\b(inc|incl|including)\b.*\b(bills|utilities)\b|\b(bills|utilities) inc|\ball inc|\binclusive( of (all )?(bills|utilities)|$)`)
	withoutBills = regexp.MustCompile(`\b(no|non|not|excl?|excluding|plus|extra)\b`)
	billNames    = regexp.MustCompile(`\b(bills|utilities)\b`)
)

// included returns what the rent includes, and the services for which the row has any value. A yes or no means bills.
func (r *reader) included() (in, known core.Included) {
	said := r.text("rent_includes")
	if yes, ok := written.YesNo(said); ok && said != "" || strings.EqualFold(said, "no bills") {
		if yes {
			in = core.IncludesBills
		}
		return in, core.IncludesBills
	}
	if said != "" {
		if in, err := rooms.ParseIncluded(said); err == nil {
			return in, ^core.Included(0)
		}
		r.keep("rent_includes", said)
	}
	for _, text := range []string{r.text("rent_week"), r.heading("rent_week")} {
		if said := written.Fold(text); !withBills.MatchString(said) || withoutBills.MatchString(said) {
			continue
		}
		if _, denied := withoutDenied(text, billNames); !denied {
			return core.IncludesBills, core.IncludesBills
		}
	}
	return 0, 0
}

// alarms returns what the row says of alarms, in words: a yes without a date is worth knowing and is no safety check.
func (r *reader) alarms() string {
	var said []string
	for _, field := range []string{"smoke_alarm", "co_alarm"} {
		if yes, ok := r.flag(field); ok {
			answer := "no"
			if yes {
				answer = "yes"
			}
			said = append(said, fmt.Sprintf("%s: %s.", storedLabel(RoomColumns, field), answer))
		}
	}
	if len(said) == 0 {
		return ""
	}
	return strings.Join(said, " ") + " From the imported list; to be dated by the host."
}
