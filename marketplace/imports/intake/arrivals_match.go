package intake

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
)

// How many days a landing may move and still match: by name only, and by a unique e-mail or telephone. The latter
// allows for a delayed visa.
const (
	sameFlight  = 14
	sameJourney = 180
)

// person holds the values that identify a person, from a row or a stored arrival.
type person struct {
	given     []string // folded words
	words     []string // of the whole name, in order of the alphabet
	email     string   // empty if several people share it, such as an agency's
	phone     string   // its last 9 digits, likewise
	at        core.Date
	key       [16]byte
	org       string
	reference string // as the list gave it
	nobody    bool   // there are no identifying values
	anyDay    bool   // the row has no landing

	line   int    // of a row
	name   string // as that row gives it
	oldOrg string // see reader
}

func personOf(p *core.Personal, org string, at core.Instant, key [16]byte) person {
	who := person{
		org: org, reference: p.Reference,
		given: strings.Fields(written.Fold(p.Given)), words: strings.Fields(written.Fold(p.Given + " " + p.Family)),
		email: strings.ToLower(strings.TrimSpace(p.Email)), phone: lastDigits(p.Phone), at: at.Date(), key: key,
	}
	slices.Sort(who.words)
	who.words = slices.Compact(who.words)
	who.nobody = len(who.words) == 0 && who.email == "" && who.phone == ""
	return who
}

// lastDigits normalises a telephone number to its last 9 digits. It returns "" for fewer.
func lastDigits(phone string) string {
	const most = 9
	digits := strings.Map(func(r rune) rune {
		if unicode.IsDigit(r) {
			return r
		}
		return -1
	}, phone)
	if len(digits) < most {
		return ""
	}
	return digits[len(digits)-most:]
}

// dropShared empties the e-mails and telephones that several have.
func dropShared(all []person) {
	emails, phones := map[string]int{}, map[string]int{}
	for i := range all {
		emails[all[i].email]++
		phones[all[i].phone]++
	}
	for i := range all {
		if emails[all[i].email] > 1 {
			all[i].email = ""
		}
		if phones[all[i].phone] > 1 {
			all[i].phone = ""
		}
	}
}

// sharedWords returns how many words two names have in common.
func sharedWords(a, b []string) int {
	n := 0
	for _, w := range a {
		if slices.Contains(b, w) {
			n++
		}
	}
	return n
}

// sameName reports whether two names are equal, ignoring word order and middle names.
func (p *person) sameName(o *person) bool {
	n := sharedWords(p.words, o.words)
	short, long := min(len(p.words), len(o.words)), max(len(p.words), len(o.words))
	return n > 0 && n == short && (short > 1 || long == 1)
}

// similarName reports whether a name may be a corrected or married form of the other: a given name is the same, or the family
// name is and the given names are similar. A couple with one address share only the family name.
func (p *person) similarName(o *person) bool {
	if len(p.words) == 0 || len(o.words) == 0 || sharedWords(p.given, o.words) > 0 || sharedWords(o.given, p.words) > 0 {
		return true
	}
	return sharedWords(p.words, o.words) > 0 && len(p.given) > 0 && len(o.given) > 0 && nearly(p.given[0], o.given[0])
}

// nearly reports whether two words differ only by a typo or a short form: Adaze and Adaeze, Ada and Adaeze.
func nearly(a, b string) bool {
	x, y := []rune(a), []rune(b)
	if len(x) > len(y) {
		x, y = y, x
	}
	if strings.HasPrefix(string(y), string(x)) {
		return true
	}
	_, longer := written.DifferingMiddles(x, y)
	return len(x) > 3 && len(longer) <= 2
}

// sameContact reports whether both have the same unique e-mail or telephone.
func (p *person) sameContact(o *person) bool {
	return p.email != "" && p.email == o.email || p.phone != "" && p.phone == o.phone
}

func (p *person) within(o *person, days int) bool {
	return p.anyDay || p.at-o.at <= core.Date(days) && o.at-p.at <= core.Date(days)
}

// names returns a name's lookup keys: each pair of its words, so that a middle name may be missing, or its only word.
func (p *person) names() []string {
	const most = 6
	words := p.words[:min(len(p.words), most)]
	if len(words) < 2 {
		return words
	}
	var pairs []string
	for i, a := range words {
		for _, b := range words[i+1:] {
			pairs = append(pairs, a+" "+b)
		}
	}
	return pairs
}

// arrivalIndex indexes the stored arrivals by reference, contact and name. Each matches at most once, so two rows of a
// list are never one person.
type arrivalIndex struct {
	known  []amend.KnownArrival
	who    []person
	taken  []bool
	ids    map[string]int
	keys   map[[16]byte]int
	emails map[string]int
	phones map[string]int
	names  map[string][]int // in the order of their landings
	former map[string][]int // the names of records that were joined, or that others were joined to
	keptAs map[int]int      // for a record that was joined, the one that stays
	erased []int
	byLine map[int]int // the record that each row has matched

	fromStays func(arrival core.ID) bool      // see onlyFromStays
	isSame    func(known int, p *person) bool // see byOtherName
}

// joined reports whether an older version merged a record into another, without saying which.
func joined(k *amend.KnownArrival) bool {
	return k.Closed && k.Reason == core.ReasonReplaced && k.JoinedTo.IsZero()
}

// followJoins returns, for each record that was joined, the position of the one that stays.
func followJoins(known []amend.KnownArrival) map[int]int {
	at, keptAs := make(map[core.ID]int, len(known)), map[int]int{}
	for i := range known {
		at[known[i].Arrival] = i
	}
	for i := range known {
		for kept, n := i, 0; n < len(known); n++ { // bounded, since two leads can join records in a circle
			next, ok := at[known[kept].JoinedTo]
			if !ok {
				break
			}
			kept, keptAs[i] = next, next
		}
	}
	return keptAs
}

// indexArrivals indexes the arrivals, which must be sorted by landing.
func indexArrivals(known []amend.KnownArrival) *arrivalIndex {
	d := &arrivalIndex{
		known: known, who: make([]person, len(known)), taken: make([]bool, len(known)),
		keys: map[[16]byte]int{}, emails: map[string]int{}, phones: map[string]int{}, names: map[string][]int{}, former: map[string][]int{},
		keptAs: followJoins(known), ids: map[string]int{}, byLine: map[int]int{},
	}
	for i := range known {
		k := &known[i]
		d.who[i], d.ids[k.Arrival.String()] = personOf(&k.Personal, k.Org, k.At, k.Import), i
		if d.taken[i] = joined(k); d.taken[i] {
			d.who[i].email, d.who[i].phone = "", "" // they now belong to the merged record
		}
		if k.Erased {
			d.taken[i], d.erased = true, append(d.erased, i)
		}
	}
	for i, kept := range d.keptAs {
		gone, stays := &d.who[i], &d.who[kept]
		if gone.email == stays.email {
			gone.email = ""
		}
		if gone.phone == stays.phone {
			gone.phone = ""
		}
		for _, both := range []int{i, kept} { // either list may now have another landing
			for _, name := range d.who[both].names() {
				d.former[name] = append(d.former[name], both)
			}
		}
	}
	dropShared(d.who)
	for i := range d.who {
		p := &d.who[i]
		if old, ok := d.keys[p.key]; !ok || slices.Compare(known[i].Arrival[:], known[old].Arrival[:]) < 0 {
			d.keys[p.key] = i
		}
		names := d.names
		if d.taken[i] {
			names = d.former
		} else {
			d.emails[p.email], d.phones[p.phone] = i, i
		}
		for _, name := range p.names() {
			names[name] = append(names[name], i)
		}
	}
	delete(d.keys, [16]byte{})
	delete(d.emails, "")
	delete(d.phones, "")
	return d
}

// arrivalRules are the matching rules, the most reliable first. Each runs on all rows before the next, so that a weak match
// never takes the arrival of a later row.
var arrivalRules = []func(d *arrivalIndex, p *person) (int, bool){
	(*arrivalIndex).byID, (*arrivalIndex).byReference, (*arrivalIndex).byAddress, (*arrivalIndex).byName, (*arrivalIndex).byFormer, (*arrivalIndex).byCorrection,
	(*arrivalIndex).byListedReference, (*arrivalIndex).byStay, (*arrivalIndex).byOtherName,
}

// byReference matches the same reference if the name, e-mail or telephone agrees too, or the row has none. An arrival
// without readable names matches by reference alone: always after an undo, otherwise only within sameJourney days, because
// references are reused.
func (d *arrivalIndex) byReference(p *person) (int, bool) {
	i, ok := d.keys[p.key]
	if !ok {
		return 0, false
	}
	o, k := &d.who[i], &d.known[i]
	if o.nobody {
		undone := k.Closed && k.Reason == core.ReasonAddedByMistake
		return i, undone || k.Sealed || p.within(o, sameJourney)
	}
	return i, p.nobody || p.sameName(o) || p.sameContact(o) && p.similarName(o)
}

// byAddress: an e-mail or a telephone that one person alone has.
func (d *arrivalIndex) byAddress(p *person) (int, bool) {
	for _, found := range []struct {
		all map[string]int
		by  string
	}{{d.emails, p.email}, {d.phones, p.phone}} {
		if i, ok := found.all[found.by]; ok && !d.taken[i] {
			if o := &d.who[i]; p.org == o.org && p.similarName(o) && p.within(o, d.maxShift(i)) {
				return i, true
			}
		}
	}
	return 0, false
}

// maxShift returns how many days a landing may have moved. It is less for a closed arrival, whose journey is over.
func (d *arrivalIndex) maxShift(i int) int {
	if k := &d.known[i]; k.Closed && k.JoinedTo.IsZero() {
		return sameFlight
	}
	return sameJourney
}

// byName matches the same name with a similar landing date. If both have unique contacts and none is the same, the day
// must be equal.
func (d *arrivalIndex) byName(p *person) (int, bool) {
	i, ok := d.nearest(p)
	if !ok || !p.within(&d.who[i], sameFlight) {
		return 0, false
	}
	o := &d.who[i]
	others := p.email != "" && o.email != "" || p.phone != "" && o.phone != ""
	return i, !others || p.sameContact(o) || p.at == o.at
}

// byFormer matches the name or reference of a merged duplicate, and returns the record that was kept, whatever its
// landing date.
func (d *arrivalIndex) byFormer(p *person) (int, bool) {
	if i, ok := d.keys[p.key]; ok && joined(&d.known[i]) && p.sameName(&d.who[i]) {
		return d.nearest(p)
	}
	for _, name := range p.names() {
		for _, i := range d.former[name] {
			if o := &d.who[i]; p.org == o.org && p.sameName(o) && p.within(o, sameJourney) {
				return d.nearest(p)
			}
		}
	}
	return 0, false
}

// wasErased reports whether a row that matched nobody is about a person who was erased. If their name left no trace, the
// reference decides, or else the same landing time for one row.
func (d *arrivalIndex) wasErased(p *person, c *imports.ImportArrival) bool {
	for n, i := range d.erased {
		k, o := &d.known[i], &d.who[i]
		sameKey := p.key == o.key && p.key != [16]byte{}
		had, known := k.HadName(c.Personal)
		switch {
		case p.org != o.org && !sameKey:
		case had && (sameKey || p.within(o, sameJourney)), !known && sameKey && p.within(o, sameJourney):
			return true
		case !known && p.key == o.key && c.Facts.At == k.At:
			d.erased = slices.Delete(d.erased, n, n+1)
			return true
		}
	}
	return false
}

// byCorrection: the same reference and a part of the name, landing at about the same time. Where only the family name
// stayed the day must be the same.
func (d *arrivalIndex) byCorrection(p *person) (int, bool) {
	i, ok := d.keys[p.key]
	if !ok {
		return 0, false
	}
	o := &d.who[i]
	return i, sharedWords(p.words, o.words) > 0 && p.within(o, sameFlight) && (p.similarName(o) || p.at == o.at)
}

// nearest returns the unmatched arrival with the same name and organisation, and the nearest landing.
func (d *arrivalIndex) nearest(p *person) (int, bool) {
	return d.nearestWhere(p, func(i int) bool { return p.org == d.who[i].org })
}

func (d *arrivalIndex) nearestWhere(p *person, fits func(i int) bool) (best int, ok bool) {
	const most = 64 // candidates on each side, to bound the time for a list of equal names
	for _, name := range p.names() {
		all := d.names[name]
		at, _ := slices.BinarySearchFunc(all, p.at, func(i int, at core.Date) int { return cmp.Compare(d.who[i].at, at) })
		for _, i := range all[max(0, at-most):min(len(all), at+most)] {
			if !d.taken[i] && fits(i) && p.sameName(&d.who[i]) && (!ok || distance(p, &d.who[i]) < distance(p, &d.who[best])) {
				best, ok = i, true
			}
		}
	}
	return best, ok
}

func distance(a, b *person) core.Date { return max(a.at-b.at, b.at-a.at) }
