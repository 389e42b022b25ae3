package cohort

import (
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/assign"
	"settle.example/settle/internal/measure"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// Name returns who the line is about.
func (l *Line) Name() string { return names(l.People) }

func names(people []*Person) string {
	var all []string
	for _, p := range people {
		all = append(all, p.Name)
	}
	return strings.Join(all, " and ")
}

// Distance is "about 2 miles"; empty where it is not known.
func (s Stay) Distance() string {
	if s.DistanceKM < 0 {
		return ""
	}
	return "about " + measure.Miles(s.DistanceKM)
}

// String is where, how far and how much.
func (s Stay) String() string {
	if s.Commute.By == "" && s.DistanceKM >= 0 {
		return fmt.Sprintf("%s, %s (%s is %s from work, travel time not checked)", s.Room.Title, s.Room.Week.Week(), s.Room.Facts.Outcode, s.Distance())
	}
	return fmt.Sprintf("%s, %s (%s)", s.Room.Title, s.Room.Week.Week(), strings.ToLower(s.Commute.Label()))
}

// Counts returns how many people have one room, several in a row, and nights without any.
func (p *Proposal) Counts() (whole, split, without int) {
	for _, l := range p.Lines {
		switch {
		case len(l.Without) > 0:
			without += len(l.People)
		case len(l.Stays) > 1:
			split += len(l.People)
		default:
			whole += len(l.People)
		}
	}
	return whole, split, without
}

// Summary says how many are placed, and how well.
func (p *Proposal) Summary() string {
	whole, split, without := p.Counts()
	s := plural.Number(whole+split) + " matched to a bed"
	if split > 0 {
		s += fmt.Sprintf(" (including %d who would change rooms during their stay)", split)
	}
	some := p.partlyPlaced()
	if some > 0 {
		s += fmt.Sprintf(", %d with a bed for only part of their stay", some)
	}
	s += ", " + plural.Number(without-some) + " without a bed."
	var stays, unchecked int
	var rent core.Pence
	for _, l := range p.Lines {
		for _, x := range l.Stays {
			stays, rent = stays+1, rent+x.Room.Week
			if x.Commute.By == "" {
				unchecked++
			}
		}
	}
	if stays == 0 {
		return s
	}
	cost := "On average, the rooms cost"
	if stays == 1 {
		cost = "The room costs"
	}
	s += fmt.Sprintf(" %s £%.0f a week.", cost, float64(rent)/float64(stays)/100)
	switch {
	case p.Stopped:
		s += " This is the best result Settle found before you stopped the search."
	case len(p.Pins()) > 0:
		s += " This includes the rooms you chose."
	}
	if unchecked > 0 {
		s += " " + plural.Count(unchecked, "travel time to work has", "travel times to work have") + " not been checked. " + rooms.DistanceBasis
	}
	return s
}

func (p *Proposal) partlyPlaced() (people int) {
	for _, l := range p.Lines {
		if len(l.Stays) > 0 && len(l.Without) > 0 {
			people += len(l.People)
		}
	}
	return people
}

func (l *layout) why(line *Line) string {
	first := line.People[0]
	var says []string
	for i := range l.parties {
		switch p := &l.parties[i]; {
		case p.people[0] != first:
		case l.split[i] && len(line.Without) == 0:
			says = append(says, fmt.Sprintf("No room is available for all %d nights, so the stay is split between rooms", p.nights.Nights()))
		case l.lacks(i) && !p.beside.IsZero():
			says = append(says, "They have no bed for "+plural.Of(p.nights.Nights(), "night")+", from "+p.nights.String())
		case l.lacks(i) && len(line.parties) > 1:
			says = append(says, "They have no bed from "+p.nights.String(), l.whyNone(i))
		case l.lacks(i):
			says = append(says, l.whyNone(i))
		}
	}
	usual := len(says) == 0
	if len(line.Stays) > 0 {
		says = append(l.parties[line.parties[0]].cautions(), says...)
	}
	for _, x := range line.People {
		if notes := x.Personal.Notes(); notes != nil {
			says = append(says, "Their note says: “"+strings.Join(notes, "; ")+"”")
		}
	}
	for _, i := range line.parties {
		if l.lacks(i) {
			continue
		}
		if caution := l.cautionIn(&l.parties[i], &l.Rooms[l.plan.Room(i)]); caution != "" {
			says = append(says, strings.TrimSuffix(caution, "."))
		}
	}
	var ask core.Needs
	for _, s := range line.Stays {
		ask |= s.AskFirst
		if s.Room.Warning != "" {
			says = slices.Insert(says, 0, strings.TrimSuffix(s.Room.Warning, "."))
		}
		if s.Room.OverLocalCap {
			says = slices.Insert(says, 0, "The rent is over the rent cap for "+s.Room.Facts.Outcode+", so check with your "+
				"coordinator")
		}
	}
	if line.isOverBudget() {
		says = append(says, "The rent is over their budget")
	}
	if ask != 0 {
		says = append(says, "Ask the host first about: "+strings.ToLower(strings.Join(ask.Labels(), ", ")))
	}
	if usual {
		says = append(says, l.whyThis(line.parties[0]))
	}
	if first.Nights == 0 {
		says = append(says, fmt.Sprintf("No length of stay is recorded, so Settle has assumed %d nights", core.UsualNights))
	}
	if first.Work.Code != "" && first.Work.Code != first.Site {
		says = append(says, "No workplace is recorded, so distances are measured from "+first.Work.Name)
	}
	if first.Sealed {
		says = append(says, "You cannot see their needs on this computer")
	}
	return strings.Join(says, ". ") + "."
}

// cautions returns the warnings that apply to the guests in any room.
func (p *party) cautions() (says []string) {
	anywhere := bookings.Placement{Room: &core.Room{}, Party: p.guests}
	for _, caution := range anywhere.Cautions(anywhere.Check(rooms.Reported)) {
		says = append(says, strings.TrimSuffix(caution, "."))
	}
	return says
}

func (l *Line) isOverBudget() bool {
	var budget core.Pence
	for _, x := range l.People {
		if x.Budget == 0 {
			return false
		}
		budget += x.Budget
	}
	return slices.ContainsFunc(l.Stays, func(s Stay) bool { return s.Room.Week > budget })
}

func (l *layout) whyThis(i int) string {
	p, room := &l.parties[i], l.plan.Room(i)
	if !p.pin.IsZero() {
		return "Pinned by you"
	}
	options, stayIn := l.optionsOf(i), l.staysOf(i)
	own := stayIn(room)
	beaten := func(by func(Stay) bool) bool {
		return slices.ContainsFunc(options, func(o assign.Option) bool { return by(stayIn(o.Room)) })
	}
	nearer := func(s Stay) bool { return s.Commute.Effort(s.DistanceKM) < own.Commute.Effort(own.DistanceKM) }
	nearest, closeness := own.DistanceKM >= 0 && !beaten(nearer), "Nearest area"
	if nearest && beaten(func(s Stay) bool { return s.Commute.By != "" }) {
		closeness = "Probably the easiest travel to work"
	}
	cheapest := !beaten(func(s Stay) bool { return s.Room.Week < own.Room.Week })
	of := " of " + plural.Of(len(options), "available room")
	at := slices.IndexFunc(options, func(o assign.Option) bool { return o.Room == room })
	switch {
	case len(options) == 1:
		return "The only room that Settle can suggest" + l.ifWomen(i)
	case nearest && cheapest:
		return closeness + " and lowest rent" + of
	case options[at].Cost > options[0].Cost:
		return l.whyNotBetter(i, options[:at])
	case beaten(func(s Stay) bool {
		return s.AskFirst&^own.AskFirst != 0 || s.Room.doubts(p.guests.MayMindPets) > own.Room.doubts(p.guests.MayMindPets)
	}):
		return "Best match for their needs out" + of
	case !nearest && !beaten(func(s Stay) bool {
		return (nearer(s) || s.Room.Week < own.Room.Week) && s.Room.unready() <= own.Room.unready()
	}) && beaten(func(s Stay) bool { return s.Room.unready() > own.Room.unready() }):
		return "Nearer or cheaper rooms have no address or no approved host"
	case own.Room.Warning == "" && beaten(func(s Stay) bool { return s.Room.Warning != "" && (nearer(s) || s.Room.Week < own.Room.Week) }):
		return "A nearer or cheaper room has a warning"
	case nearest:
		return closeness + of
	case cheapest && beaten(func(s Stay) bool { return s.Room.Week > own.Room.Week }):
		return "Cheapest" + of
	}
	return "Best balance of rent and distance out" + of
}

func (l *layout) whyNotBetter(i int, better []assign.Option) string {
	for _, o := range better {
		if rivals := l.plan.Rivals(i, o.Room); len(rivals) > 0 && !slices.ContainsFunc(rivals, func(g int) bool { return l.parties[g].chosen }) {
			return "A better room is being kept for someone who needs it more. That person is arriving on " +
				l.parties[rivals[0]].people[0].At.Date().Long()
		}
	}
	if slices.ContainsFunc(better, func(o assign.Option) bool { return l.plan.Free(i, o.Room) }) {
		return "This is the room Settle first suggested. A better room is now available because of your changes"
	}
	return "This is the best room left. " + neededByOthers(len(better), "better room")
}

// whyNone names the obstacle of the rooms that came closest.
func (l *layout) whyNone(i int) string {
	p := &l.parties[i]
	if p.held != "" {
		return p.held
	}
	last, rooms := tooFar, map[obstacle]int{}
	for n, km := range l.km[p.people[0].Work] {
		o := l.obstacle(p, &l.Rooms[n], km)
		last = max(last, o)
		rooms[o]++
	}
	why := [...]string{
		tooFar:      "No rooms were found",
		tooSmall:    "No room is large enough",
		unsuitable:  "No room has the type of bathroom or household they need",
		tooDear:     "No room costs " + p.most.Week() + " or less",
		hostAway:    "The only suitable hosts are not available at the moment",
		refused:     "All suitable hosts have already been asked",
		wrongLength: "No host accepts a stay of " + plural.Of(p.nights.Nights(), "night"),
		notFree:     "No room is available for their dates",
		noObstacle:  neededByOthers(rooms[last], "available room"),
	}[last] + l.awaitingApproval(p) + l.ifDormant(p) + l.ifShortNotice(p) + l.ifWomen(i)
	var sought []string
	if p.heads() > 1 {
		sought = append(sought, fmt.Sprintf("for %d people", p.heads()))
	}
	if p.within > 0 {
		sought = append(sought, "within "+measure.Miles(p.within))
	}
	if p.most > 0 && last > tooDear {
		sought = append(sought, "for up to "+p.most.Week())
	}
	if len(sought) == 0 {
		return why
	}
	return why + ". Settle looked for a room " + strings.Join(sought, " ")
}

// ifWomen returns a sentence to append, if the lead could choose a room for women only.
func (l *layout) ifWomen(i int) string {
	rooms := slices.DeleteFunc(l.ifChosen(l.parties[i], rooms.WomenOnly), func(o assign.Option) bool { return !l.plan.Free(i, o.Room) })
	if len(rooms) == 0 {
		return ""
	}
	return ". For a woman, you can also choose from " + plural.Of(len(rooms), "women-only room")
}

// awaitingApproval returns a sentence to append, if some rooms would do once their hosts are approved.
func (l *layout) awaitingApproval(p *party) string {
	rooms := 0
	for i := range l.Unapproved {
		if r := &l.Unapproved[i]; l.obstacle(p, r, distance(p.people[0].Work, r)) == noObstacle {
			rooms++
		}
	}
	if rooms == 0 {
		return ""
	}
	return ". Approving hosts on the People page would add " + plural.Of(rooms, "suitable room")
}

// ifShortNotice returns a sentence to append, if some rooms only fail on their hosts' notice periods.
func (l *layout) ifShortNotice(p *party) string {
	rooms, ahead := 0, int(p.nights.From-l.Now.Date())
	for i, km := range l.km[p.people[0].Work] {
		if l.Rooms[i].Facts.NoticeDays <= ahead {
			continue
		}
		waived := l.Rooms[i]
		waived.Free = waived.Empty
		if l.obstacle(p, &waived, km) == noObstacle {
			rooms++
		}
	}
	if rooms == 0 {
		return ""
	}
	return ". " + plural.Count(rooms, "suitable room is empty, but its host asks", "suitable rooms are empty, but their hosts ask") +
		" for more notice. Use “Find a room” to choose a host to phone"
}

func neededByOthers(rooms int, noun string) string {
	if rooms == 1 {
		return "Someone else needs the only " + noun
	}
	return "Other people need the " + plural.Of(rooms, noun)
}
