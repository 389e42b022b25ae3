package intake

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// trackedStay is one stay in a tracker.
type trackedStay struct {
	origin
	prefix string
	guests []*trackedGuest
	kind   stayKind
	nights core.Range

	isOpenEnded bool   // the tracker has no leaving date
	isTentative bool   // the host may not have agreed
	hasEnded    bool   // according to the row's status
	remarks     string // the row's notes

	place string     // unless it is with a host
	night core.Pence // in a hotel

	mention  hostDetails
	roomName string
	week     core.Pence
	included core.Included
	payer    core.Payer // if the row says

	host     *trackedHost
	room     *trackedRoom
	bookings []*core.Booking // that Settle already has for these guests and nights
	booking  *core.Booking   // the one of those that is this stay
	bookFrom core.Date       // see askAboutExportedMonths
	isAdded  bool
	refusal  string
}

// stayReader reads the stays in one row of guests.
type stayReader struct {
	*reader
	origin  origin
	today   core.Date
	landing core.Date // zero if the row has none
	status  string    // folded
	notes   string
}

// monthsBack is how far back a date without a year is taken to be. Trackers look back further than lists of arrivals.
const monthsBack = 9

func (t *Tracker) newStayReader(o origin, roles []statusRole) *stayReader {
	r := &stayReader{reader: o.reader(), origin: o, today: t.today}
	r.notes = r.texts("note")
	for i, role := range roles {
		if role == rowStatus && o.row.markup.StrikeOf(i) != spreadsheet.WhollyStruck {
			r.status = cmp.Or(r.status, written.Fold(o.row.Cells[i]))
		}
	}

	trial := *r.reader // the list of arrivals says what is wrong with a landing
	if m, ok := trial.moment(landingDate, r.since()); ok {
		r.landing = m.date()
	}
	return r
}

func (r *stayReader) since() time.Time { return r.read.today.AddDate(0, -monthsBack, 0) }

// stays returns the row's stays. One stay's missing date is that of the stay beside it, or else the landing.
func (r *stayReader) stays() []*trackedStay {
	hotel, main, next := r.place(hotelStay), r.place(mainStay), r.place(nextStay)
	if hotel != nil && main == nil && !r.m.has("hotel_from") && !r.m.has("hotel_to") {
		hotel.prefix = mainStay // it shares the plain columns
	}
	all := slices.DeleteFunc([]*trackedStay{hotel, main, next}, func(s *trackedStay) bool { return s == nil })

	for _, s := range all {
		r.reason = r.row.Problem
		r.readDates(s)
		s.refusal = r.reason
	}
	if hotel != nil && main != nil && hotel.nights.From > main.nights.From && !main.nights.From.IsZero() {
		all[0], all[1] = main, hotel
	}
	for i, s := range all {
		if i == 0 {
			r.startAtLanding(s)
		} else if s.nights.From.IsZero() {
			s.nights.From = all[i-1].nights.To
		}
		r.reason = s.refusal
		r.readLength(s)
		r.readPrice(s)
		r.readPayer(s)
		s.refusal = r.reason
	}
	return all
}

// These match a folded status.
var (
	saysLeft = regexp.MustCompile(`^(finished|ended|left|leaver|departed|past|complete|completed|closed|(moved|checked) (out|on))\b|` +
		`^(in )?own (acc\w*|home|flat|place)|^private rent`)
	saysLeftTrust = regexp.MustCompile(`^(leaver|closed)\b|^left (the )?(trust|nhs|uk|job|post|employment)\b`)
	saysNotYet    = regexp.MustCompile(`^(to come|due|expected|not (yet )?(arrived|landed)|awaiting|pending|delayed|deferred|postponed|on hold)\b`)
	saysUnagreed  = regexp.MustCompile(`\b(provisional|pencill?ed|tentative|unconfirmed|to confirm|(awaiting|waiting for|asked|chasing) (the )?host|` +
		`host (tb[acd]|asked|not confirmed))\b`)
)

// place returns nil if the columns with a prefix name no place.
func (r *stayReader) place(prefix string) *trackedStay {
	host, place := placeIn(r.text(prefix+"host")), placeIn(r.text(prefix+"place"))
	address := placeIn(r.text(prefix + "address"))
	s := &trackedStay{origin: r.origin, prefix: prefix, remarks: r.notes, hasEnded: saysLeft.MatchString(r.status)}
	s.place = cmp.Or(host, place, address)
	s.kind = r.kindOf(prefix, s.place)

	switch {
	case s.kind == nowhere:
		return nil
	case s.kind != withHost:
		if yes, _ := written.YesNo(s.place); yes {
			s.place = ""
		}
		if address != "" && address != s.place {
			s.place += ", " + address
		}
		return s
	}

	s.mention, s.roomName = readHostCell(s.place)
	if host != "" && place != "" && isAddress(place) {
		s.mention.home = s.mention.home.or(addressIn(place))
	}
	r.addHostColumns(prefix, &s.mention)
	s.roomName = cmp.Or(placeIn(r.text(prefix+"room")), s.roomName)
	s.isTentative = unsureWords.MatchString(s.place) || saysUnagreed.MatchString(r.status+" "+written.Fold(r.notes))
	return s
}

// addHostColumns adds the details that have their own columns.
func (r *reader) addHostColumns(prefix string, host *hostDetails) {
	home := addressIn(placeIn(r.text(prefix + "address"))).or(addressIn(placeIn(r.text(prefix + "outcode"))))
	host.home = home.or(host.home)

	contact, _ := readHostCell(r.answer(prefix + "host_phone"))
	phone := cmp.Or(contact.phone, r.localNumber(numberToRing(r.answer(prefix+"host_phone"))))
	if lastDigits(phone) != "" && !written.SpoiltNumber(phone) {
		host.phone = phone
	}
	host.email = r.usableEmail(cmp.Or(r.answer(prefix+"host_email"), contact.email, host.email))
}

// dearestRoom is above any capped rent, so a place that costs more is not a host's room.
const dearestRoom core.Pence = 7 * 45_00

func (r *stayReader) kindOf(prefix, place string) stayKind {
	typed := stayKindIn(r.text(prefix + "place_type"))
	name, _ := cutName(place)
	named := stayKindIn(cmp.Or(name, place))
	if named == nowhere && stayKindIn(place) == withFamily { // "Anita (cousin)"
		named = withFamily
	}
	trial := *r.reader
	week, hasPrice := trial.money(prefix + "rent")
	isNightly := written.UnitIn(r.text(prefix+"rent")) == written.Night || r.format(prefix+"rent").period.unit == written.Night

	switch {
	case place == "" && typed == withHost, place == "" && prefix == hotelStay:
		return nowhere
	case prefix == hotelStay:
		return inHotel
	case typed != nowhere:
		return typed
	case place == "":
		return nowhere
	case named == withFamily && hasPrice && week > 0: // "the Hill family"
		return withHost
	case named != nowhere:
		return named
	case prefix == mainStay && stayKindIn(r.status) == inHotel && !r.m.has("hotel_place") && r.text("host") == "":
		return inHotel
	case hasPrice && isNightly && week > dearestRoom:
		return inHotel
	}
	return withHost
}

// readDates reads the dates that a stay's own cells give. A missing year is the one that makes the stay shortest.
func (r *stayReader) readDates(s *trackedStay) {
	fromKey, toKey := s.prefix+"from", s.prefix+"to"
	hasDate := func(key string) bool { return strings.ContainsAny(r.text(key), "0123456789") }
	since := r.since()
	if !r.landing.IsZero() {
		since = (r.landing - 7).Time()
	}

	var first, last moment
	if hasDate(fromKey) {
		if first, _ = r.moment(fromKey, since); r.reason != "" {
			return
		}
		s.nights.From, since = first.date(), first.at
	}
	if _, isLength := written.Nights(r.text(toKey), written.Unsaid, time.Time{}); hasDate(toKey) && (!isLength || dayCount.MatchString(r.text(toKey))) {
		if last, _ = r.moment(toKey, since); r.reason != "" {
			return
		}
		s.nights.To = last.date()
		if includesLastNight(r.heading(toKey)) {
			s.nights.To++
		}
	}

	if first.yearless && !s.nights.To.IsZero() && !last.yearless {
		first, _ = r.moment(fromKey, last.at.AddDate(-1, 0, 1))
		s.nights.From, first.yearless = first.date(), false
	}
	if r.landing.IsZero() {
		r.warnOfYear(first)
	}
}

// startAtLanding never assumes that someone has moved in if her status says that she has yet to come.
func (r *stayReader) startAtLanding(s *trackedStay) {
	if !s.nights.From.IsZero() {
		return
	}
	s.nights.From = r.landing
	isOverdue := !r.landing.IsZero() && r.landing < r.today
	if isOverdue && s.refusal == "" && saysNotYet.MatchString(r.status) {
		s.refusal = "The landing date has passed, but the status says that they have not arrived. Correct the date or the status."
	}
}

// readLength takes the leaving date from a number of nights, if the stay has none.
func (r *stayReader) readLength(s *trackedStay) {
	key := s.prefix + "nights"
	if s.nights.To.IsZero() && r.answer(key) == "" {
		key = s.prefix + "to" // "8 weeks"
	}
	if s.nights.From.IsZero() || !strings.ContainsAny(r.text(key), "0123456789") {
		return
	}

	trial := *r.reader
	said := trial.nights(key, s.nights.From.Time(), unlimitedNights)
	switch {
	case said == 0:
	case s.nights.To.IsZero():
		s.nights.To = s.nights.From + core.Date(said)
	case said != s.nights.Nights() && r.format(key).unit != written.Week:
		r.warn("The dates cover %d nights, but the tracker says %d. Settle has used the dates.", s.nights.Nights(), said)
	}
}

var priceInNote = regexp.MustCompile(`(?i)£ ?\d+(\.\d\d)? ?(a |per |/ ?|p/?)(night|n)\b`)

func (r *stayReader) readPrice(s *trackedStay) {
	switch s.kind {
	case withHost:
		s.week, s.included = r.rent(s.prefix + "rent")
	case inHotel:
		s.night = r.hotelPrice(s)
	default:
	}
}

// rent returns zero if the cell has no amount.
func (r *reader) rent(key string) (week core.Pence, included core.Included) {
	said := r.text(key)
	if noRent.MatchString(said) {
		r.fail(key, "Settle cannot book a room without a rent. If the guest stays for free, enter “friend” as the place.")
	}
	if !strings.ContainsAny(said, "0123456789") {
		return 0, 0
	}

	r.dropAside(key)
	week, _ = r.money(key)
	included, _ = r.included()
	words := written.Fold(said + " " + r.heading(key))
	if withBills.MatchString(words) && !withoutBills.MatchString(words) {
		included |= core.IncludesBills
	}
	return week, included
}

// forTheRoom matches words after a rent that do not change it, unlike "each".
var forTheRoom = regexp.MustCompile(`(?i)[ ,(-]*\b((in )?total )?(for (both|two|2|the (couple|room|pair))|between them|joint(ly)?|shared|all in)\)?$`)

func (r *reader) dropAside(key string) {
	if i, ok := r.column(key); ok {
		r.row.Cells[i] = forTheRoom.ReplaceAllString(r.row.Cells[i], "")
	}
}

// dearestNight tells the price of a night from that of a whole stay.
const dearestNight core.Pence = 250_00

// hotelPrice returns the price of a night, or zero. A price that cannot be read does not cost the guest her bed.
func (r *stayReader) hotelPrice(s *trackedStay) core.Pence {
	key := hotelStay + "rent"
	if r.answer(key) == "" && s.prefix != hotelStay {
		key = s.prefix + "rent"
	}
	said := r.markup(key).AsAmount(r.answer(key))
	unit := periodIn(r.heading(key)).unit
	if inNote := priceInNote.FindString(r.notes + " " + s.place); said == "" {
		said = inNote
	}
	if said == "" {
		return 0
	}

	pence, ownUnit, ok := written.Money(forWholeStay.ReplaceAllString(said, ""))
	unit = cmp.Or(ownUnit, unit)
	isTotal := ownUnit == written.Unsaid && forWholeStay.MatchString(said+" "+r.heading(key))
	isTooDear := unit == written.Unsaid && core.Pence(pence) > dearestNight
	switch nights := int64(s.nights.Nights()); {
	case !ok, (isTotal || isTooDear) && nights <= 0:
		r.warn("Settle cannot tell the price of a night from “%s”. Add it on the guest’s page.", spreadsheet.Short(said))
		return 0
	case isTotal || isTooDear:
		r.warn("Settle has read “%s” as the price of the whole stay in the hotel.", spreadsheet.Short(said))
		return core.Pence((pence + nights/2) / nights)
	case unit == written.Unsaid:
		return core.Pence(pence)
	}
	return core.Pence(written.PerWeek(pence, unit)).Night()
}

// These match folded notes.
var (
	trustPaysInNote = regexp.MustCompile(`\btrust (is |will |to )?(pay|pays|paying|paid|funded|funding)\b|\b(paid|funded) (for )?by (the )?trust\b`)
	guestPaysInNote = regexp.MustCompile(`\bself (pay|pays|paying|funded|funding)\b|\bpay(s|ing) (for )?(her|him|them)sel|\bpay(s|ing) (her |his |their )?own rent\b`)
	limitsPayment   = regexp.MustCompile(`\b(first|until|till|then|after|from|half|not|no|deposit|taxi|flights?|osce|\d+ (weeks?|months?|nights))\b`)
)

func (r *stayReader) readPayer(s *trackedStay) {
	if s.kind != withHost && s.kind != inHotel {
		return
	}
	key := "payer"
	if s.kind == inHotel && r.answer("hotel_payer") != "" {
		key = "hotel_payer"
	}
	if said := r.answer(key); said != "" {
		if s.payer = payerIn(said); s.payer == core.PayerUnset && s.kind == withHost {
			r.fail(key, "Settle cannot tell who pays from “%s”. Enter Trust or Guest. You can then change the details on the booking.", spreadsheet.Short(said))
		}
		return
	}

	note := written.Fold(r.notes)
	byTrust, byGuest := trustPaysInNote.MatchString(note), guestPaysInNote.MatchString(note)
	switch {
	case !byTrust && !byGuest:
	case byTrust == byGuest || limitsPayment.MatchString(note):
		r.warn("The note “%s” may affect who pays. Settle has not used it, so check the booking.", spreadsheet.Short(r.notes))
	case byTrust:
		s.payer = core.PayerTrust
	default:
		s.payer = core.PayerGuest
	}
}
