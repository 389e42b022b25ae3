package booking

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/desktop/access"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/visibility"
)

// people returns the guests, the host and the lead, apart from the user. The total is third, so that it is under the rent.
func (s *screen) people(total payment.Row) []parts.Fact {
	all := s.guests()
	if !s.isHost() {
		all = append(all, s.hostFact())
	}
	if lead := s.leadFact(); lead.Value != "" {
		all = append(all, lead)
	}
	if !s.goesAhead() {
		return all
	}
	return slices.Insert(all, min(2, len(all)), parts.Fact{Label: total.Label, Value: total.Value + " " + total.Detail, Detail: total.Note})
}

// opensRecords reports whether names can be links. A lead is only a host here if the room is their own.
func (s *screen) opensRecords() bool {
	return visibility.Planning.OpenTo(s.desk.Me().Roles) && !s.isOwnRoom()
}

func (s *screen) guests() (all []parts.Fact) {
	ids, names := s.b.Fold.Guests(), s.b.GuestNames()
	if len(ids) == 0 || len(ids) != len(names) { // this computer cannot tell which name is whose
		return []parts.Fact{{Label: "Guest", Value: s.guest()}}
	}
	for i, id := range ids {
		f := parts.Fact{Label: "Guest", Value: names[i]}
		if s.opensRecords() && s.manages(id) {
			f.Open = s.opens(ui.PageArrival, id)
		}
		for _, g := range s.b.plan.Guests {
			if g.Arrival == id {
				s.addContact(&f, g)
			}
		}
		all = append(all, f)
	}
	return all
}

func (s *screen) addContact(f *parts.Fact, g coming.Guest) {
	switch state := s.b.plan.State; {
	case state == coming.Confirmed || state == coming.Started:
		addPhone(f, g.Phone)
		if g.NameCorrected {
			f.Detail = access.Sentences(f.Detail, "This name has been corrected. Check any agreement that you have already printed.")
		}
	case s.hasPlan() && s.isHost():
		f.Detail = "Phone shared once confirmed"
	}
}

// addPhone adds a number, or says why there is none.
func addPhone(f *parts.Fact, phone coming.Detail) {
	switch {
	case phone.Text != "":
		f.Extra = paragraph(phone.Text)
	case phone.Private:
		f.Detail = "Phone not shared with you"
	case phone.Waiting:
		f.Detail = "Phone not received from a lead’s computer yet"
	default:
		f.Detail = "Phone not known yet"
	}
}

func (s *screen) hostFact() parts.Fact {
	f := parts.Fact{Label: "Host", Value: s.host()}
	if s.b.Phone != "" {
		f.Extra = paragraph(s.b.Phone)
	}
	if s.opensRecords() && !s.isOnlooker() && s.hasHost() && s.b.HostName != "" && !s.b.room.ID.IsZero() {
		f.Open = s.opens(ui.PagePeople, cmp.Or(s.b.room.HostPerson(), s.b.Room))
	}
	return f
}

// leadFact names who is responsible for the guest now. It has no value if that is the user.
func (s *screen) leadFact() parts.Fact {
	p, f := &s.b.plan, parts.Fact{Label: "Recruitment lead"}
	switch {
	case !s.hasPlan():
		if s.b.Fold.Facts.Lead != s.desk.Me().Person {
			f.Value = s.b.LeadName
		}
	case p.LeadName == "":
		f.Value, f.Detail = "Not named yet", "Ask the recruitment team at "+p.LeadOrgName
	case p.Lead != s.desk.Me().Person:
		f.Value = p.LeadName
		addPhone(&f, p.LeadPhone)
	}
	return f
}

// ownPhoneHint is nil unless the user is the guest's lead, and has no number.
func (s *screen) ownPhoneHint() fyne.CanvasObject {
	if p := &s.b.plan; !s.hasPlan() || p.Lead != s.desk.Me().Person || p.LeadPhone.Text != "" || s.isHost() {
		return nil
	}
	return xwidget.NewText(xwidget.Caption, "Hosts and drivers cannot phone you until you add a number to your contact details.")
}
