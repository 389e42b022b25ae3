package intake

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/imports"
)

// PlanRoomsAndHosts is [PlanRooms], but it also adds new hosts and corrects contact details, if the user may. One undo reverts both.
func PlanRoomsAndHosts(ctx context.Context, store Store, t *Table, o RoomOptions) (*Plan, error) {
	alone, err := PlanRooms(ctx, store, t, o)
	if err != nil || len(alone.newHosts) == 0 {
		return alone, err
	}
	hosts, err := alone.planHosts(ctx, store, o.Answers)
	if err != nil {
		return nil, err
	}
	plan := func(ctx context.Context, expected map[string]imports.ImportPerson) (*Plan, error) {
		o.expected, o.hosts = expected, hosts
		p, err := PlanRooms(ctx, store, t, o)
		if err == nil {
			p.takeHosts(hosts)
		}
		return p, err
	}
	p, err := plan(ctx, hosts.people)
	if err == nil {
		p.replan = func(ctx context.Context) (*Plan, error) { return plan(ctx, nil) }
	}
	return p, err
}

// planHosts reads the rows that have a new or corrected host as a list of people.
func (p *Plan) planHosts(ctx context.Context, store Store, a Answers) (*Plan, error) {
	t, m := *p.table, Mapping{}
	t.LeftOut = nil
	t.Rows = slices.DeleteFunc(slices.Clone(t.Rows), func(r Row) bool { return !p.newHosts[r.Line] })
	all := map[string]string{"roles": "host", AskMarked: MarkedImport}
	for ofRoom, ofPerson := range map[string]string{
		"host": "name", "host:given": "given_name", "host:family": "family_name",
		"email": "email", "phone": "phone", "host_org": "trust_ods",
	} {
		all[ofPerson] = a.All[ofRoom]
		if i, ok := p.mapping[ofRoom]; ok {
			m[ofPerson] = i
		}
	}
	for field, answer := range a.All {
		if question := WithoutLine(field); question == AskGoBack || question == AskSamePerson {
			all[field] = answer
		}
	}
	a.All, a.Columns = all, nil
	return planKnownPeople(ctx, store, &t, m, a, p.knownHosts)
}

// changesLine reports whether a line updates a record. p may be nil.
func (p *Plan) changesLine(line int) bool {
	return p != nil && slices.ContainsFunc(p.Changes, func(c Change) bool { return c.Line == line })
}

func (p *Plan) takeHosts(hosts *Plan) {
	p.Hosts = hosts
	p.Changes = append(p.Changes, hosts.Changes...)
	for _, r := range hosts.Remarks {
		if r.Line != 0 && !slices.Contains(p.Remarks, r) {
			p.Remarks = append(p.Remarks, r)
		}
	}
	for _, r := range hosts.Rejected {
		if hosts.heldBack(r.Line) == "" {
			p.Remarks = append(p.Remarks, Remark{r.Line, r.Reason})
		}
	}
	if p.OlderValues = append(p.OlderValues, hosts.OlderValues...); slices.Contains(hosts.Asks, AskGoBack) {
		p.ask(AskGoBack)
	}
}

// addHosts applies the plan's hosts, and then plans its rooms again, because they need their hosts' IDs.
func (p *Plan) addHosts(ctx context.Context, store Store) error {
	if p.replan == nil {
		return nil
	}
	p.Hosts.partOf = p.one
	added, err := p.Hosts.Apply(ctx, store, nil)
	if err != nil {
		return err
	}
	rooms, err := p.replan(ctx)
	if err == nil {
		*p = *rooms
		p.rowsBefore = added.Accepted
	}
	return err
}
