package intake

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// StayColumns are the columns of a list of stays. Their other headings are in headings.csv.
var StayColumns = []Column{
	{"name", "Guest", nil, true},
	{"from", "First night", nil, true},
	{"to", "Leaving date", nil, true},
	{"rent_week", "Rent a week", nil, true},
	{"rent_total", "Total rent", nil, false},
	{"given_name", "Guest’s first name", nil, false},
	{"family_name", "Guest’s last name", nil, false},
	{"trust_ods", "Organisation", nil, false},
	{"profession", "Profession", nil, false},
	{"host_name", "Host", nil, false},
	{"host_email", "Host’s email", nil, false},
	{"host_trust", "Host’s organisation", nil, false},
	{"room", "Room", nil, false},
	{"room_ref", "Room reference", nil, false},
	{"outcode", "Postcode", nil, false},
	{"rental_area", "Rental area", nil, false},
	{"rent_includes", "The rent includes", nil, false},
	{"guest_email", "Guest’s email", nil, false},
	{"guest_ref", "Guest’s reference", nil, false},
	{"payer", "Who pays", nil, false},
}

const oneStay = "stay"

// onlyByHeading are the fields of a stay whose values prove nothing, so their whole heading must be known.
var onlyByHeading = wordSet("rent_total host_name host_email host_trust room room_ref guest_email guest_ref payer")

// PlanStays plans an import of stays with a dry run, and changes nothing. m is nil to detect the columns. source is the
// name of the list that the rooms were imported from, if it had one.
func PlanStays(ctx context.Context, store Store, t *Table, m Mapping, a Answers, source string) (*Plan, error) {
	read, err := readingFor(t, StayColumns, m, a)
	if err != nil {
		return nil, err
	}
	p := newPlan(t, read, StayColumns)
	p.one = oneStay
	l := &stayList{source: source, options: RoomsBy(read.reference), plan: p, named: map[string]person{}}
	l.parse(a.Org)
	if err := p.recall(ctx, store); err != nil {
		return nil, err
	}
	if err := l.match(ctx, store); err != nil {
		return nil, err
	}
	var bookings, finished []row
	for _, r := range l.rows {
		next := row{source: r.row, command: r.ImportStay, change: r.change}
		switch {
		case r.reason != "":
			p.reject(r.row, fieldOf(r.field), core.Invalid, r.reason)
			continue
		case r.was != nil && r.change.What == nil:
			p.Unchanged++
			p.reliesOn(r.Stay.Stay)
			continue
		case r.Stay.Nights.To > l.today:
			next.about, next.advice = r.booking, " This row is for “"+spreadsheet.Short(r.Place)+"”."
			bookings = append(bookings, next)
		default:
			finished = append(finished, next)
		}
		for _, text := range r.remarks {
			p.remark(r.row, text)
		}
	}
	// Bookings go first, so that a guest who also has a finished stay gets an open record.
	err = p.try(ctx, store, slices.Concat(l.removals, bookings, finished))
	if slices.ContainsFunc(p.Commands, isHistory) {
		p.caution("Finished stays count in reports, but not in rent owed. Check that their hosts have been paid.")
		if read.says("payer") {
			p.caution("Settle has ignored who paid for finished stays, so board papers will not count their rent as a cost to trusts.")
		}
	}
	if slices.ContainsFunc(p.Commands, l.addsPastNights) {
		p.Remarks = append(p.Remarks, Remark{Text: "Rent owed will include the past nights of current stays. " +
			"If the trust has already paid for a month, record it as “Paid outside Settle” before you export it."})
	}
	return p, err
}

// addsPastNights reports whether a command books a stay that has begun.
func (l *stayList) addsPastNights(command command.Command) bool {
	c := command.(imports.ImportStay)
	return c.Booking.IsZero() && c.Stay.Nights.From < l.today && l.today < c.Stay.Nights.To
}

// isHistory reports whether a command records a finished stay that has no booking.
func isHistory(command command.Command) bool {
	c := command.(imports.ImportStay)
	return c.Booking.IsZero() && !c.Stay.Stay.IsZero() && c.Stay.Nights.Nights() > 0
}

// parse reads the rows, including those that are clearly cancelled.
func (l *stayList) parse(org string) {
	t, read := l.plan.table, l.plan.Reading
	parse := func(source *Row) *stayRow {
		r := &stayRow{reader: newReader(t, read, StayColumns, source)}
		r.parse(org, &l.options)
		return r
	}
	for _, source := range l.plan.screen() {
		l.rows = append(l.rows, parse(source))
	}
	s := newScreener(t, read)
	s.ofStays = true
	for _, source := range t.Rows {
		if _, certain := s.markOf(&source); certain && read.all[AskMarked] != MarkedImport {
			source.markup.Struck = nil
			r := parse(&source)
			r.cancelled = true
			l.cancelled = append(l.cancelled, r)
		}
	}
}

// These match folded text.
var (
	agreementHeading = regexp.MustCompile(`^((stay|booking|guest|host) )?(status|state|stage|outcome|confirmed|agreed|accepted)$`)
	saysAgreed       = regexp.MustCompile(`^((host|booking) )?(confirmed|booked|accepted|agreed)( by host)?$|^(yes|y|true)$`)
	saysFinished     = regexp.MustCompile(`^(finished|ended|left|departed|past|(moved|checked) out)$`)
	saysStaying      = regexp.MustCompile(`^(staying|current|active|ongoing|arrived|in room|(moved|checked) in)$`)
)

// checkAgreed only lets an unfinished stay record the host's agreement if it has begun or is plainly confirmed.
func (l *stayList) checkAgreed(r *stayRow) {
	begun := r.Stay.Nights.From < l.today
	agreed := begun
	for i := range r.t.Header {
		if r.row.Cells[i] == "" || !agreementHeading.MatchString(r.t.ungrouped(i)) {
			continue
		}
		said := written.Fold(r.row.Cells[i])
		plain := !strings.Contains(r.row.Cells[i], "?") && r.row.markup.StrikeOf(i) != spreadsheet.WhollyStruck
		agreed = plain && (saysAgreed.MatchString(said) || r.Stay.Nights.From <= l.today && saysStaying.MatchString(said))
		if !agreed {
			break
		}
	}
	if agreed || r.Stay.Nights.To <= l.today {
		return
	}
	if r.read.all[AskAgreed] == "" && r.t.hasLayout(agreedStays) {
		l.plan.caution("This list has the columns of an export from Settle 0.4.0, so its stays count as agreed. " +
			"If you have added any that are not agreed, add a “Status” column.")
		return
	}
	l.plan.ask(AskAgreed)
	r.Unconfirmed = r.read.all[AskAgreed] != "yes"
	switch {
	case !r.Unconfirmed:
	case begun:
		r.fail("from", "The first night has passed, but the status does not say that the guest is staying. "+
			"Enter “Confirmed” or “Cancelled”.")
	default:
		l.plan.caution("Future stays become requests to their hosts, unless their “Status” is “Confirmed”.")
	}
}

// stayRow is one row of a list of stays.
type stayRow struct {
	reader
	imports.ImportStay
	names   []string // tell its guests from other people
	where   string   // tells its room or host from others; empty if the row has neither
	ofRoom  bool     // where is one room, and not a host who may have several
	was     *knownStay
	change  Change
	booking core.ID // that it may already have

	bookings   []*core.Booking // of its room
	listedRent core.Pence
	noPeriod   bool // the list does not say what the rent covers
	cancelled  bool
	renamed    bool // it corrects the guest of an earlier stay
}

var (
	betweenGuests = regexp.MustCompile(` *[;&] *| and `)
	forWholeStay  = regexp.MustCompile(`(?i)\b((in )?total|altogether|in all|(for (the )?|per )?(whole |entire )?stay)\b`)
	noRent        = regexp.MustCompile(`(?i)^((rent[ -])?free( of charge)?|no (charge|rent)|nil|waived)$`)
	// unnamedGuest matches what an export calls someone whose name is not kept.
	unnamedGuest = regexp.MustCompile(`^Guest [0-9a-f]{32}$`)
)

func (r *stayRow) parse(org string, o *RoomOptions) {
	f := &r.Stay
	f.Org = r.org("trust_ods", org, o.Trust)
	r.parseGuests()
	r.parseNights()
	r.parseRent()
	if r.text("host_trust") != "" {
		f.HostOrg = r.org("host_trust", "", o.Trust)
	}
	if said := r.answer("profession"); said != "" {
		f.Group = r.read.reference.StaffGroupOf(said).Code
	}
	if r.answer("outcode") != "" {
		f.Outcode = r.outcode()
		f.Area = r.area(f.Outcode, o)
	}
	host, room, ref := cmp.Or(r.answer("host_name"), r.answer("host_email")), r.answer("room"), r.answer("room_ref")
	_, notAnID := core.ParseID(ref) // an export also gives an ID to a host whose rooms are not known
	r.Place, r.ofRoom = strings.Trim(host+", "+cmp.Or(room, ref), ", "), room != "" || ref != "" && notAnID != nil
	if r.Place != "" {
		r.where = wordsOf(host) + "/" + written.Fold(cmp.Or(ref, room)) + "/" + f.Outcode
	}
}

func (r *stayRow) parseGuests() {
	all := betweenGuests.Split(r.text("name"), spreadsheet.MaxColumns)
	for _, name := range all {
		var g imports.StayGuest
		switch {
		case unnamedGuest.MatchString(name):
		case len(all) == 1:
			g.Given, g.Family = r.reader.names()
			g.Email, g.Reference = r.answer("guest_email"), r.answer("guest_ref")
			name = g.Given + " " + g.Family
		default:
			g.Given, g.Family = written.Person(name)
			name = g.Given + " " + g.Family
			r.warn("Settle has read “%s” as guests who shared a room. Each night counts once.", spreadsheet.Short(r.text("name")))
		}
		if name = strings.TrimSpace(name); name == "" || isPlaceholder(name) {
			if said := r.text("name"); said != "" {
				r.fail("name", "Settle cannot read %q as a name. Enter only the guest’s name, without other symbols.", spreadsheet.Short(said))
			}
			r.fail("name", "The guest’s name is missing. Enter a name or a code that is different for each guest.")
		}
		r.Guests, r.names = append(r.Guests, g), append(r.names, r.Stay.Org+" "+cmp.Or(wordsOf(name), name))
	}
}

func (r *stayRow) parseNights() {
	for _, key := range []string{"from", "to", "to:last"} {
		if r.text(key) == "" {
			continue
		}
		if m, _ := r.moment(key, r.recently()); m.yearless { // a list of stays can cover many years
			r.fail(key, "The date “%s” does not include a year. Enter a date like 18 July 2022.", spreadsheet.Short(r.text(key)))
		}
	}
	r.Stay.Nights = r.nightsTaken()
	counted := r.Stay.Nights.Nights()
	if said := r.nights("to:nights", r.Stay.Nights.From.Time(), unlimitedNights); said != 0 && said != counted {
		r.fail("to", "The dates cover %d nights, but the list says %d. The leaving date is the morning after the last night. "+
			"Correct the dates or the number of nights.", counted, said)
	}
}

func (r *stayRow) parseRent() {
	field := "rent_week"
	if r.answer("rent_total") != "" || !r.read.says(field) && r.m.has("rent_total") {
		field = "rent_total"
	}
	r.Stay.Included, _ = r.included()
	said := r.needed(field)
	pence, unit, ok := written.Money(forWholeStay.ReplaceAllString(r.markup(field).AsAmount(said), ""))
	format := r.format(field)
	bare := field == "rent_week" && ok && unit == written.Unsaid
	noPeriod := bare && format.period.unit == written.Unsaid && r.text(field+":unit") == ""
	switch {
	case noRent.MatchString(said), ok && pence == 0:
	case bare && forWholeStay.MatchString(said), noPeriod && r.read.all[AskRentPeriod] == oneStay:
		if format.foreign || format.pence || r.text(field+":currency") != "" && !strings.Contains(said, "£") {
			r.fail(field, "“%s” may not be in pounds. Enter the amount in pounds in a “Total rent” column.", spreadsheet.Short(said))
		}
		r.Stay.Total = core.Pence(pence)
		r.warn("Settle has read “%s” as the rent for the whole stay.", spreadsheet.Short(said))
	case field == "rent_week":
		r.Stay.Week, _ = r.money(field)
		r.noPeriod = noPeriod
	case !ok || unit != written.Unsaid || format.foreign || format.pence || periodIn(r.heading(field)).unit != written.Unsaid:
		r.fail(field, "In the “Total rent” column, “%s” is not an amount in pounds for the whole stay. Enter an amount like £420.", spreadsheet.Short(said))
	default:
		r.Stay.Total = core.Pence(pence)
	}
}

// bookingRemark says what the drafts of a current or future stay do. It is empty for any other drafts.
func bookingRemark(v command.View, c imports.ImportStay, drafts []core.Draft) (text string, _ error) {
	const confirmed = "This stay has not finished, so it becomes a confirmed booking%s. The usual emails, tasks and rent owed apply."
	for _, d := range drafts {
		switch d.Fact.(type) {
		case *core.BookingRequested:
			text = "This stay has not finished, and Settle cannot confirm it for you. It becomes a request for the room. " +
				"Check and confirm it on the Bookings page."
		case *core.BookingConfirmed:
			text = fmt.Sprintf(confirmed, "")
		case *core.StayAgreed:
			text = fmt.Sprintf(confirmed, " when the computer that manages its calendar has answered")
		}
	}
	if text == "" {
		return "", nil
	}
	room, err := v.Room(c.Stay.Room)
	if err != nil {
		return "", err
	}
	clearance, err := command.RoomClearance(v, room)
	switch {
	case clearance.Stopped, room.State == core.RoomSuspended:
		text = "This guest is living in a room that is no longer available, and needs to move. Check Home after the import."
	case clearance.Barred():
		text += " " + clearance.Unapproved
	}
	return text, err
}

// leavesRequest reports whether the drafts of a stay make a request that someone must still answer or confirm.
func leavesRequest(drafts []core.Draft) (requested bool) {
	for _, d := range drafts {
		switch d.Fact.(type) {
		case *core.BookingRequested:
			requested = true
		case *core.BookingConfirmed, *core.StayAgreed:
			requested = false
		}
	}
	return requested
}

// nextBatch returns how many commands can share a transaction. A booking must see earlier ones for the same home or guest.
func nextBatch(commands []command.Command) int {
	booked := map[core.ID]bool{}
	for i, command := range commands[:min(len(commands), batchRows)] {
		c, ok := command.(imports.ImportStay)
		if !ok || !c.Stay.Stay.IsZero() {
			continue
		}
		ids := []core.ID{cmp.Or(c.Stay.Host, c.Stay.Room)}
		for _, g := range c.Guests {
			ids = append(ids, cmp.Or(g.Arrival, g.Key))
		}
		if slices.ContainsFunc(ids, func(id core.ID) bool { return booked[id] }) {
			return i
		}
		for _, id := range ids {
			booked[id] = true
		}
	}
	return min(len(commands), batchRows)
}
