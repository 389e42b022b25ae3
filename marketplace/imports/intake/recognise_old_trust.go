package intake

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
)

// Lists keep a merged trust's name for years. Under that name, a new record goes to the trust that replaced it, and a
// record from before the merger is updated where it is.

// oldTrust returns the code of the merged trust that a text names, if successor replaced it.
func (n *names) oldTrust(text, successor string) string {
	if len(n.merged.all) == 0 {
		return ""
	}
	code, _ := n.lookUp(nameQuery{&n.merged, text, successor}, func(part string) []string {
		exact, _ := n.merged.matches(part)
		return codesWhere(firstFound(exact, n.merged.withInitials(part)), func(code string) bool {
			old, _ := n.ref.Organisation(code)
			return old.Successors[0].Code == successor
		})
	})
	return code
}

// oldTrustOf is oldTrust for a row whose organisation has been read as org.
func (p *Plan) oldTrustOf(r *row, field, org string) string {
	return namesIn(p.Reading.reference).oldTrust(cmp.Or(p.Reading.all[field], p.mapping.cell(r.source, field)), org)
}

// addOldTrustKey notes the import key that a reference had before the merger.
func (r *reader) addOldTrustKey(of core.AggregateKind, source, ref string) {
	if r.oldOrg != "" {
		r.formerKeys = append(r.formerKeys, importKey(of, source, r.oldOrg, ref))
	}
}

// beforeMerger returns the same person at their old trust.
func (p *person) beforeMerger() *person {
	there := *p
	there.org = p.oldOrg
	return &there
}

// orgOf returns a row's organisation, or its old trust if only that one has or had a member with the name.
func (x *memberIndex) orgOf(r *reader, name, org string) string {
	isAt := func(org string) bool {
		return len(x.byName[org+" "+wordsOf(name)]) > 0 || x.whyErased(name, org, "") != ""
	}
	if r.oldOrg != "" && !isAt(org) && isAt(r.oldOrg) {
		return r.oldOrg
	}
	return org
}

// useOldTrust gives a stay to the row's old trust if only that one knows its guest.
func (l *stayList) useOldTrust(r *stayRow) {
	if r.oldOrg == "" || len(r.Guests) == 0 {
		return
	}
	guest := core.Personal{Given: r.Guests[0].Given, Family: r.Guests[0].Family}
	nameAt := func(org string, i int) string { return org + strings.TrimPrefix(r.names[i], r.Stay.Org) }
	isAt := func(org string) bool {
		who := personOf(&guest, org, core.LandingOn(r.Stay.Nights.From), [16]byte{})
		_, expected := l.arrivals.nearest(&who)
		return expected || slices.ContainsFunc(l.stays[l.trace(nameAt(org, 0))], func(k *knownStay) bool { return k.Org == org })
	}
	if isAt(r.Stay.Org) || !isAt(r.oldOrg) {
		return
	}
	for i := range r.names {
		r.names[i] = nameAt(r.oldOrg, i)
	}
	r.Stay.Org = r.oldOrg
}
