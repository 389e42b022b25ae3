package intake

import (
	"fmt"

	"settle.example/settle/marketplace"
)

// underOtherName finds the arrival who has a row's reference and contact details, whatever their name. It may be a
// correction, or an agency may have given the place to someone else.
func (d *arrivalIndex) underOtherName(p *person) (int, bool) {
	i, ok := d.emails[p.email]
	if !ok {
		i, ok = d.phones[p.phone]
	}
	if !ok || d.taken[i] {
		return 0, false
	}
	o := &d.who[i]
	sameReference := p.key != [16]byte{} && p.key == o.key || p.reference != "" && p.reference == o.reference && p.org == o.org
	return i, sameReference && p.within(o, d.maxShift(i))
}

// byOtherName matches such an arrival once they are known to be the same person.
func (d *arrivalIndex) byOtherName(p *person) (int, bool) {
	i, ok := d.underOtherName(p)
	return i, ok && d.isSame != nil && d.isSame(d.known[i].Arrival, p)
}

// hadName reports whether an arrival had a row's name before it was corrected.
func hadName(v marketplace.View, arrival marketplace.ID, p *person) (bool, error) {
	past, ok := marketplace.ViewAs[marketplace.PastView](v)
	if !ok {
		return false, nil
	}
	history, err := past.History(arrival)
	for _, e := range history {
		fields, err := v.Opened(e.Ref)
		if err != nil {
			return false, err
		}
		was := personOf(new(marketplace.PersonalOf(fields)), p.org, 0, p.key)
		if p.sameName(&was) {
			return true, nil
		}
	}
	return false, err
}

// askIfSame holds a row back until the user says whether it is about an arrival with another name.
func (p *Plan) askIfSame(source *Row, listed, known *marketplace.Personal) {
	p.ask(AskSamePerson)
	p.caution("Is %s (line %d) the same person as %s, who is already in Settle? They have the same reference and contact details.",
		short(nameOf(listed)), source.Line, short(nameOf(known)))
	p.reject(source, "name", marketplace.Refused,
		fmt.Sprintf("This may be %s. Choose whether to correct the name or add a new person.", short(nameOf(known))))
}
