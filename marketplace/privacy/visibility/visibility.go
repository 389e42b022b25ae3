// Package visibility decides what each member is shown. The store's queries apply it, so the window, its search box,
// exports and settlectl all agree. It covers the facts that full computers hold unencrypted: whether someone can read an
// encrypted detail depends on their keys.
package visibility

import "settle.example/settle/marketplace/core"

// Topic is a kind of record that not every member may see in full. The directory, members' names and roles, the rent
// cap and a trust's own statements have none, because everyone sees those that their computer holds.
type Topic uint8

// The topics.
const (
	Listings  Topic = iota // rooms and offers that are paused, suspended, expired or closed
	Drafts                 // listings that have never been published
	Stays                  // bookings, calendars and who pays
	Arrivals               // with their journeys and packs
	Matches                // with volunteers' limits and days away
	Planning               // who needs a bed, forecasts, and rooms in the wrong rental area
	Figures                // totals that are small enough to identify someone
	Access                 // invitations, and who made a change that was not applied
	Areas                  // nights by rental area, where a new row can show where a guest has moved to
	LastSeen               // when computers last connected, which can show who a guest's new host is
	Published              // other people's published listings, whose changes can date a guest's move
	Totals                 // the scheme's figures, of any size
)

const leads = core.RoleLead | core.RoleCoordinator

// rules says who sees everyone's records of a topic, and what the others are told. They see only their own.
var rules = [...]struct {
	roles   core.Roles
	refusal string
}{
	Listings: {leads, "This listing is not published. Only its owner, a recruitment lead or a coordinator can see it."},
	Drafts:   {0, "This listing is a draft. Only the person who manages it can see it."},
	Stays:    {leads, "Only the host, a recruitment lead or a coordinator can see bookings and calendars."},
	Arrivals: {leads, "Only a recruitment lead, a coordinator or the person giving pastoral support can see an arrival's details."},
	Matches:  {leads, "Only the volunteer, a recruitment lead or a coordinator can see a volunteer's matches and days away."},
	Planning: {leads, "Only a recruitment lead or a coordinator can see this information."},
	Figures:  {leads, "Only a recruitment lead or a coordinator can see figures that cover fewer than 8 people."},
	Access:   {leads | core.RoleRegistrar, "Only a Settle registrar (who manages access), a recruitment lead or a coordinator can see this."},
	Areas:    {leads, "Only a recruitment lead or a coordinator can see nights by rental area. Group the figures in another way."},
	LastSeen: {leads | core.RoleRegistrar, "You can only see when your own computers and always-on computers last connected."},

	Published: {core.FullRoles, "You can only see your own rooms and offers of help, and any that are arranged for the people you give pastoral support to."},
	Totals:    {core.FullRoles, "Hosts and volunteers cannot see the scheme’s figures. Ask a recruitment lead or a coordinator."},
}

// Roles returns the roles that see everyone's records of the topic.
func (t Topic) Roles() core.Roles { return rules[t].roles }

// OpenTo reports whether someone with these roles sees everyone's records of the topic, and not just their own.
func (t Topic) OpenTo(roles core.Roles) bool { return roles.Has(rules[t].roles) }

// Refusal returns the error for someone who asks for a record of the topic that is not theirs.
func (t Topic) Refusal() error {
	return core.Errorf(core.NotAllowed, "%s", rules[t].refusal)
}

// ShowsLastSeen reports whether someone with these roles may know when a computer last connected. An always-on computer
// says nothing about a person.
func ShowsLastSeen(roles core.Roles, own, alwaysOn bool) bool {
	return own || alwaysOn || LastSeen.OpenTo(roles)
}

// ErrRemoved is the answer to every query and command on a computer that knows it is no longer a member.
var ErrRemoved error = core.Errorf(core.NotAMember, "This computer has been removed from the system, so it "+
	"cannot show or change any records. Your work has not been deleted. To join again, ask your Settle registrar (who manages "+
	"access) for a new invitation.")
