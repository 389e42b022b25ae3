package intake

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
)

// stayKind is where a tracker says that a guest sleeps.
type stayKind uint8

const (
	nowhere stayKind = iota
	withHost
	inHotel
	withFamily
	inResidence // a trust's or university's
	inOwnHome
)

// These match folded text.
var (
	saysNoPlace = regexp.MustCompile(`^(n a|none|no|nil|tb[acd]|to be (confirmed|arranged|found)|not (yet|arranged|found|needed|known)\b.*|` +
		`(still )?(looking|searching|awaiting|waiting|needs?|needed|pending|unknown)\b.*|no (host|room|bed)\b.*|)$`)
	saysHotel = regexp.MustCompile(`\b(hotels?|inn|travelodge|travel lodge|ibis|hilton|marriott|novotel|mercure|best western|ramada|radisson|` +
		`campanile|easyhotel|doubletree|crowne plaza|b b|b and b|bnb|air ?bnb|bed (and )?breakfast|guest ?house|hostel|motel|aparthotel|` +
		`serviced apartments?|ymca)\b|^the \w+( \w+)? (lodge|arms)\b`)
	saysFamily = regexp.MustCompile(`\b(family|friends?|relatives?|cousins?|aunt|aunty|auntie|uncle|sisters?|brothers?|in laws?|parents?|` +
		`mother|mum|father|dad|husband|wife|partner|spouse|son|daughter|niece|nephew)\b`)
	saysResidence = regexp.MustCompile(`\b((staff|trust|hospital|nurses|nurse s|doctors|student|university|on ?site|key ?worker) ` +
		`(acc\w*|homes?|housing|flats?|residences?|halls?|blocks?)|halls of residence|residences?)\b`)
	saysOwnHome = regexp.MustCompile(`\b(own (acc\w*|home|house|flat|place|arrangements?)|private(ly)? (rent\w*|let|acc\w*)|renting|` +
		`self arranged|rented (flat|house))\b|^(own|private)$`)
	saysHost = regexp.MustCompile(`^(hosts?|hosted|host family|homestay|home stay|lodger|lodging|spare room|room)$`)
)

// stayKindIn returns the kind of stay that some words name. It is nowhere for a person's name.
func stayKindIn(text string) stayKind {
	said := written.Fold(text)
	switch {
	case saysHost.MatchString(said):
		return withHost
	case saysHotel.MatchString(said):
		return inHotel
	case saysOwnHome.MatchString(said):
		return inOwnHome
	case saysResidence.MatchString(said):
		return inResidence
	case saysFamily.MatchString(said) && !strings.Contains(said, "host family"):
		return withFamily
	}
	return nowhere
}

// placeIn returns a cell, or "" if it only says that there is no place yet.
func placeIn(cell string) string {
	if saysNoPlace.MatchString(written.Fold(cell)) {
		return ""
	}
	return cell
}

// hostDetails is what one row says about a host. Any part may be empty.
type hostDetails struct {
	name, phone, email string
	home               homeAddress
}

var (
	beforeHost  = regexp.MustCompile(`(?i)^(?:host\s*[:-]\s*|(?:staying |living |lodging |hosted )?(?:w/\s*|c/o\s+|(?:with|by|at)\s+))`)
	inBrackets  = regexp.MustCompile(`\s*[(\[]([^)\]]*)[)\]]?`)
	phoneWithin = regexp.MustCompile(`(?i)(?:\b(?:tel|mob|phone)\b[.: ]*)?((?:\+44 ?|\b0)\d(?:[ -]?\d){8,9})\b`)
	emailWithin = regexp.MustCompile(`[\w.+'-]+@[\w-]+(?:\.[\w-]+)+`)
	endsName    = regexp.MustCompile(`\s*(?:[,;:/\n]|\s[-–]\s|\sat\s)\s*|\s+(?:(?i:flat)\s+)?\d`)
	isRoomName  = regexp.MustCompile(`(?i)\b((bed)?room|loft|attic|annexe?|en-?suite)\b`)
	unsureWords = regexp.MustCompile(`(?i)\?|\b(tb[acd]|maybe|possibly|provisional(ly)?|pencill?ed( in)?|tentative|asked|to confirm|unconfirmed)\b`)
)

// readHostCell takes apart a cell such as "w/ Wendy Quilter (box room), 5 Larch Road RH1 2AB".
func readHostCell(cell string) (host hostDetails, room string) {
	if found := emailWithin.FindString(cell); found != "" {
		host.email = found
		cell = strings.Replace(cell, found, "", 1)
	}
	if found := phoneWithin.FindStringSubmatch(cell); found != nil {
		host.phone = found[1]
		cell = strings.Replace(cell, found[0], "", 1)
	}
	for _, found := range inBrackets.FindAllStringSubmatch(cell, -1) {
		if isRoomName.MatchString(found[1]) {
			room = strings.TrimSpace(found[1])
		} else if isAddress(found[1]) {
			host.home = addressIn(found[1])
		}
	}
	cell = inBrackets.ReplaceAllString(cell, "")
	cell = beforeHost.ReplaceAllString(unsureWords.ReplaceAllString(cell, ""), "")

	name, rest := cutName(strings.Trim(cell, " ,;:-–"))
	host.name = name
	if isRoomName.MatchString(rest) && !isAddress(rest) {
		room = rest
	} else if rest != "" {
		host.home = addressIn(rest)
	}
	return host, room
}

// cutName splits a host's name from whatever follows it. The name is empty if the text is only an address.
func cutName(text string) (name, rest string) {
	if startsWithNumber.MatchString(text) || strings.HasPrefix(strings.ToLower(text), "flat ") {
		return "", text
	}
	if parts := strings.Split(text, ","); len(parts) == 2 && len(strings.Fields(text)) == 2 && !isAddress(text) { // "Quilter, Wendy"
		return strings.TrimSpace(parts[1]) + " " + strings.TrimSpace(parts[0]), ""
	}

	end := len(text)
	if at := endsName.FindStringIndex(text); at != nil {
		end = at[0]
	}
	if at := postcodeWithin.FindStringIndex(text); at != nil {
		end = min(end, at[0])
	}
	rest = strings.TrimPrefix(strings.Trim(text[end:], " ,;:/-–\n"), "at ")
	return strings.TrimSpace(text[:end]), rest
}

func isAddress(text string) bool {
	_, hasPostcode := outcodeIn(text)
	return hasPostcode || startsWithNumber.MatchString(text)
}

// homeAddress is as much of an address as a tracker gives.
type homeAddress struct {
	text            string // empty if it only gives a postcode or a town
	outcode, inward string
}

func addressIn(text string) homeAddress {
	var a homeAddress
	a.outcode, _ = outcodeIn(text)
	_, a.inward, _ = written.Postcode(postcodeWithin.FindString(text))

	street := strings.Fields(postcodeWithin.ReplaceAllString(text, ""))
	isOnlyArea := len(street) < 2 || len(street) == 2 && a.outcode != "" && a.inward == ""
	if !isOnlyArea {
		a.text = strings.Join(strings.Fields(text), " ")
	}
	return a
}

// or fills in the parts that a lacks.
func (a homeAddress) or(b homeAddress) homeAddress {
	if a.outcode == "" || a.outcode == b.outcode {
		a.outcode, a.inward = b.outcode, cmp.Or(a.inward, b.inward)
	}
	a.text = cmp.Or(a.text, b.text)
	return a
}

// String returns the address with its postcode. It is empty without a street.
func (a homeAddress) String() string {
	if a.text == "" || a.inward == "" {
		return a.text
	}
	return withPostcode(a.text, a.outcode+" "+a.inward)
}

// agreement is how 2 records of one detail compare.
type agreement uint8

const (
	unknown agreement = iota
	agrees
	differs
)

func compareDetail(a, b string) agreement {
	switch {
	case a == "" || b == "":
		return unknown
	case strings.EqualFold(a, b):
		return agrees
	}
	return differs
}

// compare only reads the start of a street, because people shorten "Road" and leave out the town.
func (a homeAddress) compare(b homeAddress) agreement {
	start := func(text string) string {
		words := strings.Fields(written.Fold(text))
		return strings.Join(words[:min(len(words), 2)], " ")
	}
	exact := []agreement{compareDetail(a.inward, b.inward), compareDetail(start(a.text), start(b.text))}
	switch {
	case compareDetail(a.outcode, b.outcode) == differs || slices.Contains(exact, differs):
		return differs
	case slices.Contains(exact, agrees):
		return agrees
	}
	return unknown
}
