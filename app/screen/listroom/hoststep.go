package listroom

import (
	"cmp"
	"context"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// newHost answers "Whose room is it?". So does the ID of a host, or the name of a [core.Supply].
const newHost = "new"

// hostStep asks whose room it is and how to reach them. It can add a host who has no computer.
type hostStep struct {
	s *screen

	whose, org         *xwidget.Select
	name, phone, email *xwidget.TextField
	checked            *xwidget.CheckBox

	fWhose, fOrg, fName, fPhone, fEmail, fChecked *xwidget.Field
	who, contact                                  *fyne.Container
}

func newHostStep(s *screen) *hostStep {
	h := &hostStep{s: s, name: line(), phone: line(), email: line()}
	chosen := func(xwidget.Option) { s.steps[stepHome].(*homeStep).ownerChosen() }
	whoseChosen := func(o xwidget.Option) {
		if o.Value == core.SupplyHome.String() && !s.desk.Me().Roles.Has(core.RoleHost) {
			h.whose.SetValue(newHost)
			defer s.desk.Go(ui.OfferOwnRoom()) // which says how to become a host
		}
		chosen(o)
	}
	h.whose, h.org = xwidget.NewSelect("Select", h.options(), whoseChosen), xwidget.NewSelect("Select", orgOptions(s.orgs), chosen)
	h.checked = xwidget.NewCheckBox("We have made all these checks", nil)
	h.fWhose, h.fOrg = xwidget.NewField("Whose room is it?", "", h.whose), xwidget.NewField("Organisation", "", h.org)
	h.fName = xwidget.NewField("Host’s full name", "", h.name)
	if !s.mayAddHost() {
		h.fName.Hint = s.whoAddsHosts() + " must add this host before the room is listed."
	}
	h.fPhone, h.fEmail = xwidget.NewField("Phone", "Booked guests get this", h.phone), xwidget.NewField("Email", "Guests cannot see this", h.email)
	h.fChecked = xwidget.NewField("Approve this host", "Settle only proposes the room after their "+s.checks.Words()+
		". You can also record these later, under People.", h.checked)
	h.who, h.contact = listing.FieldPair(h.fWhose, h.fOrg), listing.FieldPair(h.fPhone, h.fEmail)
	return h
}

func (s *screen) mayAddHost() bool {
	return s.leads() && s.desk.Me().Roles.Has(core.RoleCoordinator|core.RoleRegistrar)
}

// whoAddsHosts starts a sentence.
func (s *screen) whoAddsHosts() string {
	const mostNamed = 3
	switch n := len(s.coordinators); {
	case n == 1:
		return "Your coordinator, " + s.coordinators[0] + ","
	case n > 1 && n <= mostNamed:
		return "Your coordinators, " + plural.And(s.coordinators) + ","
	}
	return "Your coordinators"
}

// coordinatorsIn names the coordinators who use Settle.
func coordinatorsIn(ctx context.Context, data Data) (names []string, _ error) {
	members, err := data.Members(ctx)
	for _, m := range members {
		if m.Person.Roles.Has(core.RoleCoordinator) && !m.AlwaysOn && len(m.Devices) > 0 {
			names = append(names, m.Name)
		}
	}
	return names, err
}

// options lists whose rooms the user may add. The first is the usual one.
func (h *hostStep) options() (all []xwidget.Option) {
	add := func(allowed bool, value, label string) {
		if allowed {
			all = append(all, xwidget.Option{Value: value, Label: label})
		}
	}
	ownFirst := h.s.desk.Me().Roles.Has(core.RoleHost) && (h.s.route.Get("whose") == "" || !h.s.leads())
	add(ownFirst, core.SupplyHome.String(), "My own")
	add(h.s.leads(), newHost, "A new host")
	add(!ownFirst, core.SupplyHome.String(), "My own")
	add(h.s.leads(), core.SupplyTrust.String(), "A trust or other employer")
	add(h.s.leads(), core.SupplyUniversity.String(), "A university")
	return append(all, listing.HostOptions(h.s.hosts, "")...)
}

func (h *hostStep) content() fyne.CanvasObject {
	return xwidget.VBox(look.Space16, h.who, h.fName, h.contact)
}

// fields starts with the name, which gets the focus if it is asked for.
func (h *hostStep) fields() []*xwidget.Field {
	return []*xwidget.Field{h.fName, h.fWhose, h.fOrg, h.fPhone, h.fEmail, h.fChecked}
}

func (h *hostStep) named(field string) *xwidget.Field {
	return map[string]*xwidget.Field{
		"host": h.fWhose, "name": h.fName, "phone": h.fPhone, "telephone number": h.fPhone, "email": h.fEmail,
	}[field]
}

func (h *hostStep) write(a *answers) {
	if h.s.room == nil {
		h.whose.SetValue(cmp.Or(h.s.route.Get("for"), h.whose.Options[0].Value))
		h.org.SetValue(cmp.Or(h.s.route.Get("org"), h.s.desk.Me().Org))
		h.read(a)
	}
	h.phone.SetText(a.Phone)
	h.email.SetText(a.Email)
	if a.inOwnHome() {
		h.phone.SetText(cmp.Or(a.Phone, h.s.contact.Phone))
		h.email.SetText(cmp.Or(h.s.contact.Email, a.Email))
	}
}

// ownerChanged makes sure that the user's own details and earlier checks never become someone else's.
func (h *hostStep) ownerChanged(was, is *answers) {
	h.checked.SetChecked(h.checked.Checked && was.For == is.For)
	if was.inOwnHome() == is.inOwnHome() {
		return
	}
	var own members.ContactDetails
	if is.inOwnHome() {
		own = h.s.contact
	}
	h.phone.SetText(own.Phone)
	h.email.SetText(own.Email)
}

func (h *hostStep) read(a *answers) {
	a.Phone, a.Email = strings.TrimSpace(h.phone.Text()), members.BareEmail(h.email.Text())
	if h.s.room != nil {
		return
	}
	a.Supply, a.Managed, a.Org = core.SupplyHome, true, ""
	for _, supply := range []core.Supply{core.SupplyHome, core.SupplyTrust, core.SupplyUniversity} {
		if h.whose.Value() == supply.String() {
			a.Supply, a.Managed = supply, false
		}
	}
	a.For, _ = core.ParseID(h.whose.Value()) // zero unless a host is chosen
	if !a.inOwnHome() && a.For.IsZero() {
		a.Org = h.org.Value()
	}
	a.HostName, a.Checked = strings.TrimSpace(h.name.Text()), a.Managed && h.checked.Checked && !h.s.awaitsHost(a)
}

func (h *hostStep) arrange(a *answers) {
	isNew := h.s.room == nil
	h.fWhose.Hidden = !isNew || !h.s.leads()
	h.fOrg.Hidden = !isNew || a.Org == "" || len(h.s.orgs) < 2 || !h.s.desk.Me().Roles.Has(core.RoleCoordinator)
	h.fName.Hidden = h.whose.Value() != newHost
	h.fPhone.Hidden, h.fEmail.Hidden = isNew && !a.For.IsZero(), !a.For.IsZero() // they are among the host's contact details
	h.fChecked.Hidden = !isNew || !a.Managed || !h.s.approval.Required || h.s.awaitsHost(a)
	h.who.Hidden, h.contact.Hidden = h.fWhose.Hidden, h.fPhone.Hidden
}

func (h *hostStep) check(a *answers, _ validation) {
	setError(h.fWhose, h.whose.Value() == "", "Select whose room this is.")
	setError(h.fName, a.HostName == "", "Enter the host’s name.")
	saved := h.s.contact
	unreadable := saved.Phone+saved.Email == "" && (!saved.PhoneIn.IsZero() || !saved.EmailIn.IsZero())
	needed := h.s.room == nil && (a.Managed || a.inOwnHome() && !unreadable)
	setError(h.fPhone, needed && a.Phone+a.Email == "", "Enter a phone number or an email address.")
	if _, err := members.CheckEmail(a.Email); err != nil && a.Email != h.s.was.Email {
		h.fEmail.SetError(core.Sentence(err))
	}
}

// added selects the new host, so that trying again after a refused room does not add them twice.
func (h *hostStep) added(person core.ID, name string) {
	h.whose.SetOptions(append(h.options(), xwidget.Option{Value: person.String(), Label: name}))
	h.whose.SetValue(person.String())
	h.s.arrange()
}

func orgOptions(orgs []members.OrgRow) []xwidget.Option {
	var all []xwidget.Option
	for _, o := range orgs {
		all = append(all, xwidget.Option{Value: o.Code, Label: o.NameText})
	}
	return all
}
