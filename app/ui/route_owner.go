package ui

import (
	"cmp"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

const wholeSystem = "system"

// Owner returns the organisation whose paragraphs or steps a route shows, or "" for the whole system.
func (r Route) Owner(me command.Me) string {
	if org := cmp.Or(r.Get("org"), me.Org); org != wholeSystem {
		return org
	}
	return ""
}

// OwnerField chooses the route's owner among those for which the person speaks.
func OwnerField(desk Desk, r Route, orgs []members.OrgRow) *xwidget.Field {
	me := desk.Me()
	shown := cmp.Or(r.Owner(me), wholeSystem)
	var options []xwidget.Option
	for _, o := range append([]members.OrgRow{{Org: core.Org{Code: wholeSystem}, NameText: "All organisations"}}, orgs...) {
		if o.Code == shown || me.Speaks(o.Code) && o.ValidOn(core.DateOf(desk.Now())) {
			options = append(options, xwidget.Option{Value: o.Code, Label: o.NameText})
		}
	}
	choice := xwidget.NewSelect("", options, nil)
	choice.SetValue(shown)
	choice.OnChanged = func(o xwidget.Option) {
		choice.SetValue(shown) // unsaved work may keep the person here
		desk.Go(r.Set("org", o.Value))
	}
	return xwidget.NewField("Applies to", "", choice)
}
