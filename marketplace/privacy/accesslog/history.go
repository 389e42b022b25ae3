package accesslog

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// history is the membership entries, replayed. Unlike the system's fold, it keeps what has since been made void.
// Lookups keep their first failure in err.
type history struct {
	view  command.View
	sys   *core.System
	index command.Index
	today core.Date
	err   error

	rows        []command.AccessRow
	invitations map[core.Ref]command.AccessRow
	joins       map[core.DeviceID]command.AccessRow
	posts       map[core.ID][]post // oldest first
	names       map[core.ID]string
}

// post is a member's organisation and roles from some time on.
type post struct {
	org   string
	roles core.Roles
	from  core.Clock
	void  bool
}

func (p post) is(other post) bool { return p.org == other.org && p.roles == other.roles }

func newHistory(v command.View) *history {
	sys := v.System()
	h := &history{
		view: v, sys: sys, today: core.DateOf(v.Now()), names: map[core.ID]string{},
		invitations: make(map[core.Ref]command.AccessRow, len(sys.Persons)),
		joins:       make(map[core.DeviceID]command.AccessRow, len(sys.Devices)),
		posts:       make(map[core.ID][]post, len(sys.Persons)),
	}
	h.index = v.Index()
	h.rows = h.keep(h.index.Membership())
	for _, r := range h.rows {
		switch f := r.Fact.(type) {
		case *core.SystemFounded:
			h.joins[r.Ref.Device] = r
			h.posts[core.PersonOf(r.Ref)] = []post{{org: f.Org, roles: f.Roles}}
		case *core.MemberJoined:
			h.joins[r.Ref.Device] = r
		case *core.MemberInvited:
			if h.invitations[r.Ref] = r; f.Person.IsZero() {
				id := core.PersonOf(r.Ref)
				h.posts[id] = slices.Insert(h.posts[id], 0, post{org: f.Org, roles: f.Roles})
			}
		case *core.MemberRoles:
			if h.counts(r, managers) {
				h.posts[f.Person] = append(h.posts[f.Person], post{f.Org, f.Roles, r.Clock, r.Void})
			}
		}
	}
	return h
}

func (h *history) keep(rows []command.AccessRow, err error) []command.AccessRow {
	h.err = cmp.Or(h.err, err)
	return rows
}

// counts reports whether an entry is in effect, or may have been because its author once had one of some roles.
func (h *history) counts(r command.AccessRow, roles core.Roles) bool {
	return !r.Void || slices.ContainsFunc(h.posts[h.owner(r.Ref.Device)], func(p post) bool { return p.roles.Has(roles) })
}

// postBefore returns a member's post just before a time.
func (h *history) postBefore(person core.ID, at core.Clock) (was post) {
	for _, p := range h.posts[person] {
		if p.from < at && !p.void {
			was = p
		}
	}
	return was
}

func (h *history) postNow(person core.ID) post {
	if p := h.sys.Persons[person]; p != nil {
		return post{org: p.Org, roles: p.Roles}
	}
	return post{}
}

// joined returns how a computer joined, or nil for the founder's and for one that is unknown.
func (h *history) joined(device core.DeviceID) *core.MemberJoined {
	if r, ok := h.joins[device]; ok {
		f, _ := r.Fact.(*core.MemberJoined)
		return f
	}
	return nil
}

// lineage returns a computer's key and those that it replaced, newest first.
func (h *history) lineage(device core.DeviceID) []core.DeviceID {
	all := []core.DeviceID{device}
	for j := h.joined(device); j != nil && j.Proof == core.ProofSuccessor && !slices.Contains(all, j.Of); j = h.joined(j.Of) {
		all = append(all, j.Of)
	}
	return all
}

// owner returns whose computer it is or was, or zero.
func (h *history) owner(device core.DeviceID) core.ID {
	if d := h.sys.Devices[device]; d != nil {
		return d.Person
	}
	keys := h.lineage(device)
	first := keys[len(keys)-1]
	switch j := h.joined(first); {
	case h.sys.Devices[first] != nil:
		return h.sys.Devices[first].Person
	case j == nil:
		return core.ID{}
	case j.Proof == core.ProofInvitation:
		return h.invitee(j.Invitation)
	default:
		return j.Person
	}
}

// invitee returns whom an invitation is for, or zero.
func (h *history) invitee(invitation core.Ref) core.ID {
	r, ok := h.invitations[invitation]
	if !ok {
		return core.ID{}
	}
	if person := r.Fact.(*core.MemberInvited).Person; !person.IsZero() {
		return person
	}
	return core.PersonOf(invitation)
}

func (h *history) isActive(device core.DeviceID) bool {
	_, active := h.sys.ActorOf(device)
	return active
}

func (h *history) sameOrg(a, b string) bool {
	return a == b || h.sys.OrgOn(a, h.today) == h.sys.OrgOn(b, h.today)
}

func (h *history) text(ref core.Ref, field core.Field) string {
	text, err := h.view.Text(ref)
	h.err = cmp.Or(h.err, err)
	return text[field]
}

// name returns a member's name, even if their invitation has become void.
func (h *history) name(person core.ID) string {
	name, known := h.names[person]
	if known {
		return name
	}
	if p := h.sys.Persons[person]; p != nil {
		name = h.text(p.Name, core.FieldName)
	} else {
		for ref, r := range h.invitations {
			if r.Void && core.PersonOf(ref) == person {
				name = h.text(ref, core.FieldName)
			}
		}
	}
	h.names[person] = cmp.Or(name, "Unnamed member "+person.String()[:6])
	return h.names[person]
}

func (h *history) orgName(code string) string {
	if o := h.sys.Orgs[code]; o != nil {
		return cmp.Or(h.text(o.Name, core.FieldName), code)
	}
	return code
}

// guardianChange is what one statement changed about a guardian.
type guardianChange struct {
	command.AccessRow
	fact              *core.GuardianNamed
	before, after     guardianDetails
	first             bool
	readsOn, readsOff bool // on its author's computer
}

type guardianDetails struct {
	text   string
	deputy bool
}

// guardianChanges returns the changes of one guardian or, for zero, of all.
func (h *history) guardianChanges(of core.ID) (all []guardianChange) {
	details, reads := map[core.ID]guardianDetails{}, map[[32]byte]bool{}
	for _, r := range h.keep(h.index.Stated(core.GuardianNamed{}.Kind(), core.ID{})) {
		f := r.Fact.(*core.GuardianNamed)
		if !of.IsZero() && f.Person != of || !h.counts(r, core.RoleGuardian|core.RoleRegistrar) {
			continue
		}
		before, known := details[f.Person]
		c := guardianChange{
			AccessRow: r, fact: f, first: !known, before: before, after: guardianDetails{h.text(r.Ref, core.FieldDescription), f.Deputy},
			readsOn: f.Reads && !reads[f.Key], readsOff: !f.Reads && reads[f.Key],
		}
		if reads[f.Key] = f.Reads; !r.Void {
			details[f.Person] = c.after
		}
		all = append(all, c)
	}
	return all
}
