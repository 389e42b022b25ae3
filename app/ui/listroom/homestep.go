package listroom

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/region"
)

// anotherHome is the option for a home that is not there yet.
const anotherHome = "new"

// colleaguesHome is the option for a room whose host does not use Settle.
const colleaguesHome = "colleague"

const addressHint = "When a request is accepted, the address is shared with the guest’s " +
	"recruitment leads and the coordinators. Settle shows it to them, and prints it in the arrival pack, once the booking is confirmed."

// homeStep asks whose room it is, which home it lies in, and how one gets there.
type homeStep struct {
	s      *screen
	chosen marketplace.ID // the home

	supply  *xwidget.RadioGroup
	org     *xwidget.Select
	host    *xwidget.Select
	home    *xwidget.Select
	address *xwidget.TextField
	lodgers *xwidget.NumberField
	tax     *xwidget.RadioGroup
	outcode *xwidget.TextField
	areas   *xwidget.Select
	phone   *xwidget.TextField
	email   *xwidget.TextField
	door    *xwidget.TextField
	found   *xwidget.Text

	premises *premisesPart
	law      cautions

	fHost *xwidget.Field

	fSupply, fOrg, fHome, fAddress, fLodgers, fTax, fOutcode, fArea, fPhone, fEmail, fDoor *xwidget.Field
	box                                                                                    *fyne.Container
}

func newHomeStep(s *screen) *homeStep {
	h := &homeStep{s: s, found: xwidget.NewText(xwidget.Caption, "")}
	h.supply = xwidget.NewRadioGroup(s.supplyOptions(), func(xwidget.Option) { h.supplyChosen() })
	h.org = xwidget.NewSelect("Select an organisation", orgOptions(s.orgs), func(xwidget.Option) { h.supplyChosen() })
	h.host = xwidget.NewSelect("Select a host", listing.HostOptions(s.hosts, ""), func(xwidget.Option) { h.supplyChosen() })
	h.fHost = xwidget.NewField("Who is the host?", "If the host is not listed, ask your Settle registrar (who manages "+
		"access) to add them on the People page.", h.host)
	h.home = xwidget.NewSelect("Select a home", nil, func(o xwidget.Option) { h.homeChosen(o.Value) })
	h.address = line(marketplace.MaxLine)
	h.lodgers = xwidget.NewNumberField(1, marketplace.NoLodgerLimit-1)
	h.tax = xwidget.NewRadioGroup([]xwidget.Option{
		{Value: "full", Label: "1 person", Note: "up to " + marketplace.RentARoomLimit(false, s.today()).String() + " a year tax-free"},
		{Value: "shared", Label: "2 or more people", Note: "up to " + marketplace.RentARoomLimit(true, s.today()).String() +
			" a year each, tax-free"},
	}, nil)
	h.outcode = line(10)
	h.outcode.Chars = 10
	h.outcode.OnChanged = func(string) { h.suggest() }
	h.outcode.OnBlur = h.tidy
	h.areas = xwidget.NewSelect("Select an area", listing.AreaOptions(s.desk.Reference(), &s.policy.Cap), func(xwidget.Option) { h.explainArea() })
	h.phone, h.email, h.door = line(marketplace.MaxName), line(marketplace.MaxName), xwidget.NewTextArea(2, marketplace.MaxProse)

	h.fSupply = xwidget.NewField("Whose room is it?", "", h.supply)
	h.fOrg = xwidget.NewField("Which organisation is offering the room?", "", h.org)
	h.fHome = xwidget.NewField("Which home?", "", h.home)
	h.fAddress = xwidget.NewField("Address", addressHint, h.address)
	h.fLodgers = xwidget.NewField("Maximum number of lodgers", "Enter how many lodgers can stay in the whole home at the same time.", h.lodgers)
	h.fTax = xwidget.NewField("How many people receive rent from this home?", "This affects how much rent is tax-free under the Rent "+
		"a Room Scheme. The scheme only applies to a person’s main home. Your answer will not affect earlier tax years.", h.tax)
	h.fOutcode = xwidget.NewField("First part of the postcode", "Everyone who uses Settle can see this.", h.outcode)
	h.fArea = xwidget.NewField("Rental area", "The rent cap depends on the area. If the area you select does not match the "+
		"postcode, your coordinator will be asked to check it.", h.areas)
	h.fPhone = xwidget.NewField("Phone (optional)", "This is only shared with people who can see the address.", h.phone)
	h.fEmail = xwidget.NewField("Email (optional)", "Guests cannot see this.", h.email)
	h.fDoor = xwidget.NewField("How to get in (optional)", "For example, say which doorbell to ring. "+
		"This is only shared with people who can see the address.", h.door)
	h.premises, h.law = newPremisesPart(s, h.arrange), newCautions()
	h.lodgers.OnChanged = func(string) { h.arrange() }
	h.found.Hide()
	h.box = xwidget.VBox(look.Space24, h.fSupply, h.fHost, h.fOrg, h.fHome, h.fAddress, xwidget.VBox(look.Space8, h.fOutcode, h.found), h.fArea,
		h.premises.fWhich, h.premises.fSince, h.fLodgers, h.law.box, h.fTax,
		xwidget.NewRule(), xwidget.Columns(2, 240, look.Space16, h.fPhone, h.fEmail), h.fDoor)
	return h
}

func (h *homeStep) content() fyne.CanvasObject { return h.box }

func (h *homeStep) fields() []*xwidget.Field {
	all := []*xwidget.Field{h.fSupply, h.fHost, h.fOrg, h.fHome, h.fAddress, h.fOutcode, h.fArea, h.premises.fWhich, h.premises.fSince, h.fLodgers, h.fTax, h.fPhone, h.fEmail, h.fDoor}
	return slices.DeleteFunc(all, func(f *xwidget.Field) bool { return f.Hidden })
}

func (h *homeStep) named(field string) *xwidget.Field {
	return map[string]*xwidget.Field{
		"outcode": h.fOutcode, "area": h.fArea, "address": h.fAddress, "lodger_limit": h.fLodgers, "allowance": h.fTax, "home": h.fHome, "host": h.fHost,
		"telephone number": h.fPhone, "email": h.fEmail, "door notes": h.fDoor, "premises": h.premises.fWhich, "since": h.premises.fSince,
	}[field]
}

func (h *homeStep) write(a *answers) {
	h.chosen = a.Home
	h.supply.SetValue(a.Supply.String())
	if a.Managed {
		h.supply.SetValue(colleaguesHome)
		h.host.SetValue(a.For.String())
	}
	h.org.SetValue(a.Org)
	if a.Org == "" {
		h.org.SetValue(h.s.desk.Me().Org)
	}
	h.phone.SetText(a.Phone)
	h.email.SetText(a.Email)
	h.door.SetText(a.Door)
	h.premises.write(a)
	h.writeHome(a)
	h.listHomes()
	h.arrange()
}

func (h *homeStep) writeHome(a *answers) {
	h.address.SetText(a.Address)
	h.outcode.SetText(a.Outcode)
	h.setHint("") // the hint was about another outcode
	h.areas.SetValue(a.Area)
	writeNumber(h.lodgers, a.Lodgers)
	h.tax.SetValue("full")
	if a.Allowance == marketplace.AllowanceShared {
		h.tax.SetValue("shared")
	}
}

// whose returns the answers that say whose room it is.
func (h *homeStep) whose() *answers {
	a := &answers{Supply: h.supplyNow(), Managed: h.supply.Value() == colleaguesHome}
	if a.Managed {
		a.For, _ = marketplace.ParseID(h.host.Value()) // zero until one is chosen
	}
	if a.Supply != marketplace.SupplyHome {
		a.Org = h.org.Value()
	}
	if h.s.room != nil {
		a.Org = h.s.room.Facts.HostOrg
		if a.Managed {
			a.For = h.s.room.Owner
		}
	}
	return a
}

func (h *homeStep) read(a *answers) {
	whose := h.whose()
	a.Supply, a.Managed, a.For, a.Org = whose.Supply, whose.Managed, whose.For, whose.Org
	h.premises.read(a)
	a.Home, a.Address, a.Lodgers = h.chosen, strings.TrimSpace(h.address.Text()), number(h.lodgers)
	a.Allowance = marketplace.AllowanceFull
	if h.tax.Value() == "shared" {
		a.Allowance = marketplace.AllowanceShared
	}
	a.Outcode = strings.ToUpper(strings.TrimSpace(h.outcode.Text()))
	if code, ok := assets.Outcode(a.Outcode); ok {
		a.Outcode = code
	}
	a.Area, a.Phone, a.Email, a.Door = h.areas.Value(), strings.TrimSpace(h.phone.Text()), strings.TrimSpace(h.email.Text()), strings.TrimSpace(h.door.Text())
}

func (h *homeStep) check(a *answers, how validation) []string {
	setError(h.fSupply, how > forDraft && h.supply.Value() == "", "Select whose room this is.")
	setError(h.fOrg, !h.fOrg.Hidden && a.Org == "", "Select the organisation that is offering the room.")
	setError(h.fHost, !h.fHost.Hidden && a.For.IsZero(), "Select the host.")
	needsAddress := h.s.claimed() && (how == forLive && a.Supply == marketplace.SupplyHome || how == forNext)
	setError(h.fAddress, !h.fAddress.Hidden && needsAddress && a.Address == "" && a.Home.IsZero(), "Enter the address so that guests can find the room.")
	h.premises.check(how > forDraft && h.s.claimed())
	checkNumber(h.fLodgers, h.lodgers)
	_, _, known := h.s.desk.Reference().OutcodePosition(a.Outcode)
	_, _, noArea := region.AreaFor(h.s.desk.Reference(), a.Outcode, a.Area)
	same := h.s.room != nil && h.s.room.Facts.Outcode == a.Outcode
	switch {
	case a.Outcode == "":
		h.fOutcode.SetError("Enter the first part of the postcode, for example GU2.")
	case !known && !same:
		h.fOutcode.SetError("No postcode starts with " + a.Outcode + ". Enter the first part of a postcode, for example GU2 or RH10.")
	case marketplace.CodeOf(noArea) == marketplace.Refused && !same:
		h.setHint("")
		h.fOutcode.SetError(marketplace.Sentence(noArea))
	default:
		h.fOutcode.SetError("")
	}
	setError(h.fArea, a.Area == "" && marketplace.CodeOf(noArea) != marketplace.Refused, "Select the rental area.")
	return nil
}

func (h *homeStep) shown(*answers) { h.arrange() }

func (h *homeStep) supplyNow() marketplace.Supply {
	if h.supply.Value() == colleaguesHome {
		return marketplace.SupplyHome
	}
	for _, v := range h.s.supplies() {
		if v.String() == h.supply.Value() {
			return v
		}
	}
	return h.s.supplies()[0]
}

// supplyChosen switches to the homes of another kind of room.
func (h *homeStep) supplyChosen() {
	h.chosen = marketplace.ID{}
	if own := h.s.homesFor(h.whose()); len(own) > 0 {
		h.chosen = own[0].Home
	}
	h.listHomes()
	h.takeChosen()
}

func (h *homeStep) homeChosen(value string) {
	h.chosen = marketplace.ID{}
	if id, err := marketplace.ParseID(value); err == nil {
		h.chosen = id
	}
	h.takeChosen()
}

// takeChosen fills the fields from the chosen home.
func (h *homeStep) takeChosen() {
	a := h.whose()
	a.Home = h.chosen
	a.takeHome(h.s.homes)
	h.writeHome(a)
	h.arrange()
}

func (h *homeStep) listHomes() {
	own := h.s.homesFor(h.whose())
	options := make([]xwidget.Option, 0, len(own)+1)
	for i, home := range own {
		label := home.Address
		if label == "" {
			label = "Home " + xwidget.FormatCount(i+1) + " (address not available on this computer)"
		}
		options = append(options, xwidget.Option{Value: home.Home.String(), Label: label, Note: xwidget.CountOf(home.RoomCount, "room", "rooms")})
	}
	options = append(options, xwidget.Option{Value: anotherHome, Label: "Add another home"})
	h.home.SetOptions(options)
	h.home.SetValue(anotherHome)
	if !h.chosen.IsZero() {
		h.home.SetValue(h.chosen.String())
	}
}

// arrange shows the fields that this room needs.
func (h *homeStep) arrange() {
	own := h.supplyNow() == marketplace.SupplyHome
	h.fSupply.Hidden = h.s.room != nil || len(h.s.supplyOptions()) < 2
	h.fHost.Hidden = h.s.room != nil || !h.whose().Managed
	h.fOrg.Hidden = own || h.s.room != nil || !h.s.desk.Me().Roles.Has(marketplace.RoleCoordinator)
	h.fHome.Hidden, h.fTax.Hidden = len(h.s.homesFor(h.whose())) == 0, !own
	h.fEmail.Hidden = !h.whose().For.IsZero() // it is among their contact details
	h.fHome.Label, h.fLodgers.Hint = "Which home?", "Enter how many lodgers can stay in the whole home at the same time."
	if !own {
		h.fHome.Label, h.fLodgers.Hint = "Which building?", "Enter how many lodgers can stay in the whole building at the "+
			"same time."
	}
	if !h.whose().inOwnHome() {
		h.fLodgers.Hint += " Leave this blank if there is no limit."
	}
	h.fAddress.Hint = addressHint
	if home, ok := homeIn(h.s.homes, h.chosen); ok && home.Address == "" && home.Owner == h.s.desk.Me().Person {
		h.fAddress.Hint = "Your trust already has your address. It will appear here when a lead’s computer next connects."
	} else if ok && home.Waiting {
		h.fAddress.Hint = "Your address is saved, but is waiting for your other computer to connect. Leave this empty to keep it."
	}
	h.premises.arrange(h.supplyNow())
	h.law.show((&marketplace.RoomFacts{Supply: h.supplyNow()}).Cautions(h.premises.chosen(), number(h.lodgers), h.s.today()))
	h.box.Refresh()
	if h.s.ready {
		h.s.page.Refresh()
	}
}

// suggest chooses the rental area for the postcode, or none: the area of an earlier postcode must not stay.
func (h *homeStep) suggest() {
	guess, _ := h.s.desk.Reference().AreaOf(h.outcode.Text())
	h.areas.SetValue(guess.Area)
	h.explainArea()
}

// explainArea says how the chosen area fits the postcode.
func (h *homeStep) explainArea() {
	ref := h.s.desk.Reference()
	code, _ := assets.Outcode(h.outcode.Text())
	town, known := ref.OutcodeTown(code)
	switch area, warning, err := region.AreaFor(ref, code, h.areas.Value()); {
	case !known:
		h.setHint("")
	case err != nil:
		h.setHint(marketplace.Sentence(err))
	case h.areas.Value() == "":
		h.setHint(code + " is in the " + area + " rental area, which does not have a rent cap yet. Ask your coordinator to set one.")
	case warning != "":
		h.setHint(warning)
	default:
		h.setHint(code + " (" + town + ") is in the " + area + " rental area.")
	}
}

// setHint sets the hint under the outcode.
func (h *homeStep) setHint(words string) {
	h.found.Content, h.found.Hidden = words, words == ""
	h.box.Refresh()
	h.s.page.Refresh()
}

// tidy keeps only the first half of a whole postcode.
func (h *homeStep) tidy() {
	if code, ok := assets.Outcode(h.outcode.Text()); ok && code != h.outcode.Text() {
		h.outcode.SetText(code)
	}
}

func (h *homeStep) about() []ui.HelpSection {
	return []ui.HelpSection{
		whoSeesAddress,
		{Heading: "Why do we ask for the rental area?", Body: "Rents in Settle are capped below the average for each area. " +
			"This means new colleagues pay a fair rent wherever they work."},
		{Heading: "Council tax and benefits", Body: h.s.rule("council_tax", "benefits")},
		{Heading: "More than one lodger", Body: h.s.rule("capital_gains")},
	}
}

func (s *screen) supplyOptions() []xwidget.Option {
	labels := map[marketplace.Supply]string{
		marketplace.SupplyHome: "A room in my home", marketplace.SupplyTrust: "A room that my organisation owns", marketplace.SupplyUniversity: "A university residence",
	}
	var all []xwidget.Option
	for _, v := range s.supplies() {
		all = append(all, xwidget.Option{Value: v.String(), Label: labels[v]})
	}
	if s.desk.Me().Roles.Has(marketplace.RoleLead | marketplace.RoleCoordinator) {
		all = append(all, xwidget.Option{Value: colleaguesHome, Label: "A room in a colleague’s home", Note: "if they do not use Settle"})
	}
	return all
}

func orgOptions(orgs []marketplace.OrgRow) []xwidget.Option {
	var all []xwidget.Option
	for _, o := range orgs {
		all = append(all, xwidget.Option{Value: o.Code, Label: o.NameText})
	}
	return all
}

var whoSeesAddress = ui.HelpSection{Heading: "Who can see the address?", Body: "Once a booking is accepted, the address is shared with the guest, " +
	"their trust’s leads and the coordinators. Your own leads can see it if they manage the room, or if you let " +
	"them answer for you. Anyone who has your system’s recovery file can also see it. " +
	"Everyone else only sees the first part of the postcode and a rough location, accurate to about half a mile."}
