package pack

import (
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
)

// hostList is a guest's past, present and future hosts, with every name, number and email address that this computer can read.
type hostList struct {
	people  []core.ID
	names   [][]string // see [safety.NameWords]
	numbers []number
	emails  []string // in lower case
}

func hostsOf(v command.View, j *arrivals.Journey, offered []core.ID) (hosts hostList, _ error) {
	stays := slices.Clone(offered)
	for _, bed := range j.Stays() {
		stays = append(stays, bed.Booking)
	}
	for _, booking := range stays {
		if err := hosts.addBooking(v, booking); err != nil {
			return hosts, err
		}
	}
	err := hosts.addImportedStays(v, j.Arrival)
	return hosts, err
}

func (h *hostList) addBooking(v command.View, booking core.ID) error {
	room, err := v.RoomOfBooking(booking)
	if err != nil {
		return err
	}
	if room.Facts.Supply != core.SupplyHome { // the number of a residence is its office's
		h.people = append(h.people, room.HostPerson())
		return nil
	}

	refs := slices.Clone(room.Sealed)
	if b, found := room.BookingByID(booking); found { // another trust's lead only has what was sent with the acceptance
		refs = append(refs, b.Consent, b.Accepted, b.WayIn)
	}
	for _, ref := range slices.DeleteFunc(refs, core.Ref.IsZero) {
		fields, err := v.Opened(ref)
		if err != nil {
			return err
		}
		h.addContacts(fields[core.FieldPhone], fields[core.FieldEmail])
		if slices.Contains(room.Sealed, ref) { // a host who is waiting to be added
			h.addName(fields[core.FieldName])
		}
	}
	return h.addMember(v, room.HostPerson())
}

func (h *hostList) addImportedStays(v command.View, guest core.ID) error {
	all, err := v.Statements(core.StayImported{}.Kind())
	if err != nil || len(all) == 0 {
		return err
	}
	records, err := guests.RecordsOf(v, guest)
	if err != nil {
		return err
	}
	for _, s := range bookings.ImportedStays(all) {
		stay := s.Fact.(*core.StayImported)
		if !slices.ContainsFunc(records, func(a *core.Arrival) bool { return slices.Contains(stay.People, a.ID) }) {
			continue
		}
		if err := h.addMember(v, stay.Host); err != nil {
			return err
		}
	}
	return nil
}

// addMember includes their merged records, and the details that they have since changed.
func (h *hostList) addMember(v command.View, person core.ID) error {
	merges, err := v.Index().Merges()
	if err != nil {
		return err
	}
	for _, record := range merges.Records(person) {
		member := v.System().Persons[record]
		if member == nil {
			continue
		}
		h.people = append(h.people, record)
		for _, ref := range member.Names() {
			text, err := v.Text(ref)
			if err != nil {
				return err
			}
			h.addName(text[core.FieldName])
		}
		contacts, err := members.EveryContactOf(v, record)
		if err != nil {
			return err
		}
		h.addContacts(contacts...)
	}
	return nil
}

func (h *hostList) addName(name string) {
	if words := safety.NameWords(name); len(words) > 0 {
		h.names = append(h.names, words)
	}
}

func (h *hostList) addContacts(texts ...string) {
	for _, text := range texts {
		h.numbers = append(h.numbers, numbersIn(text)...)
		h.emails = append(h.emails, emailsIn(text)...)
	}
}

func (h *hostList) has(person core.ID) bool {
	return !person.IsZero() && slices.Contains(h.people, person)
}

// hasName reports whether someone's name may be a host's, even if it is short, like "Sister Field" or "N. Field".
func (h *hostList) hasName(name string) bool {
	words := safety.NameWords(name)
	if len(words) == 0 {
		return false
	}
	return slices.ContainsFunc(h.names, func(host []string) bool {
		first, last := ends(host)
		isInitialAndLast := slices.Equal(words, []string{string([]rune(first)[:1]), last})
		isSameName := hasEnds(host, words) || len(host) > 1 && hasEnds(words, host)
		return isSameName || isInitialAndLast
	})
}

// hasEnds reports whether some words include the first and last words of a name.
func hasEnds(words, name []string) bool {
	first, last := ends(name)
	return slices.Contains(words, first) && slices.Contains(words, last)
}

func ends(name []string) (first, last string) { return name[0], name[len(name)-1] }

// areIn reports whether any of some texts gives a host's name, number or email address.
func (h *hostList) areIn(texts ...string) bool {
	if len(h.names)+len(h.numbers)+len(h.emails) == 0 {
		return false
	}
	return slices.ContainsFunc(texts, func(text string) bool {
		words := strings.Fields(written.Fold(text))
		return slices.ContainsFunc(h.names, func(name []string) bool { return mentions(words, name) }) ||
			slices.ContainsFunc(h.numbers, func(n number) bool { return n.isIn(text) }) ||
			slices.ContainsFunc(emailsIn(text), func(address string) bool { return slices.Contains(h.emails, address) })
	})
}

// mentions needs a last name next to its first name or a title, because many names are also ordinary words.
func mentions(words, name []string) bool {
	const mostMiddleNames = 2
	first, last := ends(name)
	for i, word := range words {
		if word != last {
			continue
		}
		hasTitle := i > 0 && safety.IsTitle(words[i-1])
		near := slices.Concat(words[max(0, i-1-mostMiddleNames):i], words[i+1:min(i+2, len(words))])
		if hasTitle || len(name) > 1 && slices.Contains(near, first) {
			return true
		}
	}
	return false
}

var emailAddress = regexp.MustCompile(guests.EmailPattern)

func emailsIn(text string) []string {
	if !strings.Contains(text, "@") {
		return nil
	}
	return emailAddress.FindAllString(strings.ToLower(text), -1)
}

// number is a phone number without its 0 or +44. Colleagues who share a switchboard have different extensions.
type number struct{ digits, extension string }

var (
	// figures finds a number together with any figures that follow it, such as opening hours or another number.
	figures = regexp.MustCompile(`(\d(?:[\p{Zs}\p{Pd}().]{0,3}\d){8,})(?i:[ ,(]*(?:extension|extn?|x|bleep)[ .:]*(\d+))?`)
	// oneNumber finds each number among the digits of those.
	oneNumber = regexp.MustCompile(`(?:0044|44)?0?(\d{9,10})`)
	notADigit = regexp.MustCompile(`\D`)
)

func numbersIn(text string) (all []number) {
	for _, found := range figures.FindAllStringSubmatch(text, -1) {
		for _, n := range oneNumber.FindAllStringSubmatch(notADigit.ReplaceAllString(found[1], ""), -1) {
			all = append(all, number{n[1], found[2]})
		}
	}
	return all
}

func (n number) isIn(text string) bool {
	return slices.ContainsFunc(figures.FindAllStringSubmatch(text, -1), func(found []string) bool {
		return found[2] == n.extension && strings.Contains(notADigit.ReplaceAllString(found[1], ""), n.digits)
	})
}
