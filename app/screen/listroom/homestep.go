package listroom

import (
	"cmp"
	"regexp"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/signup/offering"
)

// anotherHome is the option for a home that is not there yet.
const anotherHome = "new"

// homeStep asks the [listing.RoomQuestions], and adds what only a member's computer knows: their homes and the cap.
type homeStep struct {
	s      *screen
	q      *listing.RoomQuestions
	guests *guestQuestions

	chosen           core.ID // the home
	address          string  // its address as it is stored
	street, postcode string  // and as it is shown

	home, areas  *xwidget.Select
	fHome, fArea *xwidget.Field
	estimate     *xwidget.Text
	earnings     *xwidget.Details // holds the estimate, beside the form
	homesOnly    *fyne.Container
}

func newHomeStep(s *screen) *homeStep {
	h := &homeStep{s: s, guests: newGuestQuestions(s.arrange), estimate: xwidget.NewText(xwidget.Body, "")}
	h.earnings = xwidget.NewDetails("What you could earn", h.estimate)
	h.q = listing.NewRoomQuestions(s.desk.Now, core.MaxLine, h.suggestArea, s.arrange)
	h.home = xwidget.NewSelect("Select", nil, func(o xwidget.Option) {
		id, _ := core.ParseID(o.Value) // zero for another home
		h.choose(id)
	})
	areas := listing.AreaOptions(s.desk.Reference(), &s.policy.Cap)
	h.areas = xwidget.NewSelect("Select an area", areas, func(xwidget.Option) { s.arrange() })
	h.fHome, h.fArea = xwidget.NewField("Where is the room?", "", h.home), xwidget.NewField("Rental area", "", h.areas)
	h.homesOnly = xwidget.Row(0, listing.HomesOnlyButton(s.desk, func() {
		s.policy.HomesOnly = true // at once, because reloading the cap can take a moment
		s.arrange()
	}))
	return h
}

func (h *homeStep) content() fyne.CanvasObject {
	aboutCap, aboutHousehold := []fyne.CanvasObject{h.fArea, h.homesOnly}, []fyne.CanvasObject{listing.FieldPair(h.guests.fWho, h.guests.fPets)}
	return xwidget.VBox(look.Space16, h.fHome, h.q.Content(aboutCap, aboutHousehold))
}

func (h *homeStep) fields() []*xwidget.Field {
	return append(h.q.Fields(), h.fHome, h.fArea, h.guests.fWho, h.guests.fPets)
}

func (h *homeStep) named(field string) *xwidget.Field {
	return cmp.Or(h.q.Named(field), map[string]*xwidget.Field{"area": h.fArea, "home": h.fHome}[field])
}

func (h *homeStep) write(a *answers) {
	if h.s.room == nil {
		a.Home = h.usualHome(a)
		a.takeHome(h.s.homes)
	}
	h.q.SetRent(a.Week, a.Included)
	h.q.SetHousehold(a.Adults, a.Children)
	h.guests.write(a)
	h.writePlace(a)
	h.listHomes(a)
}

var endsInPostcode = regexp.MustCompile(`^(.+?)[ ,]+((\w{2,4}) \d[A-Z]{2})$`)

func (h *homeStep) writePlace(a *answers) {
	h.chosen, h.address = a.Home, a.Address
	h.q.SetPlace(a.Address, a.Outcode)
	if m := endsInPostcode.FindStringSubmatch(a.Address); m != nil && m[3] == a.Outcode {
		h.q.SetPlace(m[1], m[2])
	}
	shown := h.q.Read()
	h.street, h.postcode = shown.Street, shown.Postcode
	h.areas.SetValue(a.Area)
}

func (h *homeStep) isUntouched(o offering.Offer) bool {
	return o.Street == h.street && o.Postcode == h.postcode
}

func (h *homeStep) read(a *answers) {
	o := h.q.Read()
	a.Home, a.Area, a.Week, a.Blocks = h.chosen, h.areas.Value(), o.Week, o.Blocked(h.s.today())
	outcode, _, _ := written.Postcode(o.Postcode)
	a.Outcode, a.Address = cmp.Or(outcode, o.Postcode), h.address
	if o.Street != "" && !h.isUntouched(o) {
		a.Address = o.Address()
	}
	a.Included = a.Included&^core.IncludesBills | o.Included
	if a.Adults, a.Children = o.Adults, o.Children; h.s.room == nil && a.Supply != core.SupplyHome {
		a.Adults, a.Children = 0, 0
	}
	h.guests.read(a)
}

func (h *homeStep) check(a *answers, how validation) {
	ref, o, d := h.s.desk.Reference(), h.q.Read(), h.s.room
	h.q.Check(ref, h.s.today(), how > forDraft)
	if !a.Home.IsZero() { // an empty address keeps the saved one
		h.q.Address.SetError("")
	}
	_, _, known := ref.OutcodePosition(a.Outcode)
	_, _, err := region.AreaFor(ref, a.Outcode, a.Area)
	switch {
	case a.Outcode != "" && h.isUntouched(o):
		h.q.Postcode.SetError("")
	case known && core.CodeOf(err) == core.Refused:
		h.q.Postcode.SetError(core.Sentence(err))
	case known && o.Street == "" && h.q.Address.Error == "": // the rest would only be kept with an address
		h.q.Postcode.SetError("")
	}
	setError(h.fArea, a.Area == "", "Select the rental area.")
	switch {
	case d != nil && a.Week == d.Week && how == forDraft: // an agreed price is not set again
	case d != nil && a.Week == 0 && h.q.Rent.Error == "":
		h.q.Rent.SetError("Enter the weekly rent.")
	default:
		h.checkCap(a)
	}
}

// capFacts returns the facts that decide the room's cap.
func (h *homeStep) capFacts(a *answers) *core.RoomFacts {
	facts := &core.RoomFacts{Area: a.Area, Included: a.Included, Supply: a.Supply}
	if h.s.room != nil {
		facts.Host = h.s.room.Facts.Host
	}
	return facts
}

func (h *homeStep) checkCap(a *answers) {
	facts, coordinates := h.capFacts(a), h.s.desk.Me().Roles.Has(core.RoleCoordinator)
	over := h.s.policy.Forbids(a.Week, facts)
	h.homesOnly.Hidden = !over || !coordinates || !facts.OfOrganisation()
	withBills, _ := h.s.policy.LimitWith(a.Area, a.Included|core.IncludesBills)
	advice := ""
	if a.Week <= withBills {
		advice = " Or select “Rent includes bills”, if it does."
	}
	switch {
	case !h.homesOnly.Hidden:
		advice += " To allow higher rents for university and trust rooms, select “Cap homes only”."
	case facts.OfOrganisation():
		advice += " Or ask your coordinator to select “Cap homes only”, which allows higher rents for university and trust rooms."
	case !coordinates:
		advice += " If the cap seems too low, ask your coordinator, who can change it."
	}
	if over && !coordinates && h.s.policy.By != "" {
		advice += " The cap was set by " + h.s.policy.By + "."
	}
	if limit, _ := h.s.policy.LimitWith(a.Area, a.Included); limit > 0 && a.Week > 0 {
		setError(h.q.Rent, over, "This is over the rent cap. Enter "+limit.String()+" or less."+advice)
	}
}

func (h *homeStep) arrange(a *answers) {
	ref, isNew := h.s.desk.Reference(), h.s.room == nil
	h.q.Ask(a.Supply == core.SupplyHome, isNew)
	home, listed := homeIn(h.s.homes, a.Home)
	h.q.Address.Hidden = !a.Home.IsZero() && (isNew || !listed)
	h.q.Postcode.Hidden = isNew && home.Outcode != ""
	if h.q.Address.Hint = "House number, street and town"; listed && home.Address == "" {
		h.q.Address.Hint = "The address is saved, but has not reached this computer yet. Leave this empty to keep it."
	}
	// A new room's area is only asked for where the postcode leaves a doubt.
	_, doubt, err := region.AreaFor(ref, a.Outcode, a.Area)
	_, guessDoubt, _ := region.AreaFor(ref, a.Outcode, "")
	_, _, known := ref.OutcodePosition(a.Outcode)
	h.fArea.Hint = cmp.Or(doubt, guessDoubt)
	h.fArea.Hidden = isNew && (!known || core.CodeOf(err) == core.Refused || h.fArea.Hint == "" && a.Area != "")

	h.showCap(a)
	h.checkCap(a)
}

// showCap says the most that the room can cost, and what its host could earn.
func (h *homeStep) showCap(a *answers) {
	policy, text := &h.s.policy.Cap, h.q.Cap
	limit, _ := policy.LimitWith(a.Area, a.Included)
	text.Content, text.Hidden = "Up to "+limit.Week(), limit <= 0
	if withBills, _ := policy.LimitWith(a.Area, a.Included|core.IncludesBills); withBills > limit {
		text.Content += ", or " + withBills.String() + " with bills"
	}
	inFull := offering.CapWords(policy, a.Area, a.Included)
	text.News = inFull // it is heard at the postcode, before the rent has been mentioned
	if policy.Exempts(h.capFacts(a)) {
		text.Content, text.News = listing.NotCapped, listing.NotCapped
	}
	h.earnings.Hidden = limit <= 0 || h.s.room != nil || !a.inOwnHome()
	h.estimate.Content = inFull + " " + offering.Earnings(min(cmp.Or(a.Week, limit), limit), h.s.today())
}

// suggestArea chooses the rental area for the postcode, or none: the area of an earlier postcode must not stay.
func (h *homeStep) suggestArea() {
	if outcode, _, _ := written.Postcode(h.q.Read().Postcode); outcode != h.s.a.Outcode {
		area, _, _ := region.AreaFor(h.s.desk.Reference(), outcode, "")
		h.areas.SetValue(area)
	}
	h.s.arrange()
}

// usualHome returns the owner's first home, so that a second room needs no address.
func (h *homeStep) usualHome(a *answers) core.ID {
	if homes := h.s.homesFor(a); len(homes) > 0 {
		return homes[0].Home
	}
	return core.ID{}
}

func (h *homeStep) ownerChosen() {
	a := h.s.gather()
	h.s.steps[stepHost].(*hostStep).ownerChanged(&h.s.a, &a)
	h.choose(h.usualHome(&a))
}

// choose fills the fields from a home. What was typed stays while no home is chosen.
func (h *homeStep) choose(home core.ID) {
	a := h.s.gather()
	if home != h.chosen {
		a.Home, a.Outcode, a.Area = home, "", ""
		a.takeHome(h.s.homes)
		h.writePlace(&a)
		h.s.steps[stepSafety].(*safetyStep).premises.writeHome(&a)
	}
	h.listHomes(&a)
	h.s.arrange()
}

func (h *homeStep) listHomes(a *answers) {
	var options []xwidget.Option
	for _, home := range h.s.homesFor(a) {
		options = append(options, xwidget.Option{
			Value: home.Home.String(), Label: cmp.Or(home.Address, "The saved address in "+cmp.Or(home.Outcode, "Settle")),
			Note: plural.Count(home.RoomCount, "room", "rooms"),
		})
	}
	h.fHome.Hidden = len(options) == 0
	h.home.SetOptions(append(options, xwidget.Option{Value: anotherHome, Label: "At another address"}))
	if h.home.SetValue(anotherHome); !h.chosen.IsZero() {
		h.home.SetValue(h.chosen.String())
	}
}
