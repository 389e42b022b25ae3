package marketplace

import "settle.example/settle/marketplace/written"

// NamedKinds are the kinds of help for which a lead can name someone who need not be a member. See package namedhelp.
var NamedKinds = []OfferKind{OfferBuddy, OfferMentor}

// Helper returns the buddy or mentor whom a lead has named. They are in no pack, and are told nothing.
func (p *Personal) Helper(kind OfferKind) (name, phone string) {
	if kind == OfferMentor {
		return p.Mentor, p.MentorPhone
	}
	return p.Buddy, p.BuddyPhone
}

// SetHelper replaces [Personal.Helper].
func (p *Personal) SetHelper(kind OfferKind, name, phone string) {
	if kind == OfferMentor {
		p.Mentor, p.MentorPhone = name, phone
	} else {
		p.Buddy, p.BuddyPhone = name, phone
	}
}

// awaitHelpers marks a guest who has a newly named helper, so that Home need not decrypt every guest to find them.
func (p *Personal) awaitHelpers(was Personal, guest ID, org string) []Draft {
	if (p.Buddy == "" || p.Buddy == was.Buddy) && (p.Mentor == "" || p.Mentor == was.Mentor) {
		return nil
	}
	return []Draft{{Fact: &HostAwaited{Org: org, Guest: guest}}}
}

// MemberKnownAs returns the member who has a name and phone number or, failing that, the name and no number. It is zero
// if there are several, or if they have left.
func MemberKnownAs(v View, name, phone string) (ID, error) {
	merges, err := v.Index().Merges()
	if err != nil {
		return ID{}, err
	}
	byNumber := map[string][]ID{}
	for id, p := range v.System().Persons {
		text, err := v.Text(p.Name)
		if err != nil {
			return ID{}, err
		}
		if written.Fold(text[FieldName]) != written.Fold(name) || merges.Kept(id) != id {
			continue
		}
		contact, err := ContactOf(v, id)
		if err != nil {
			return ID{}, err
		}
		number := written.SameTelephone(contact.Phone)
		byNumber[number] = append(byNumber[number], id)
	}
	found := byNumber[written.SameTelephone(phone)]
	if found == nil {
		found = byNumber[""]
	}
	if len(found) != 1 || v.System().HasLeft(found[0], 0) {
		return ID{}, nil
	}
	return found[0], nil
}
