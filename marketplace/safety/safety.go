// Package safety keeps guests safe. Leads approve hosts and volunteers, record incidents, stop placements with a
// person, and ask guests and hosts how a stay is going. DESIGN.md gives the reasons.
//
// Every function reads one [marketplace.View], and returns only what its actor may know.
package safety

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
)

// Source gives a snapshot to read. The store is one.
type Source interface {
	WithView(ctx context.Context, read func(marketplace.View) error) error
}

// Read runs one of this package's queries on a snapshot: Read(ctx, store, IncidentByID, id).
func Read[Q, A any](ctx context.Context, src Source, query func(marketplace.View, Q) (A, error), q Q) (A, error) {
	return ReadAll(ctx, src, func(v marketplace.View) (A, error) { return query(v, q) })
}

// ReadAll is [Read] for a query without an argument: ReadAll(ctx, store, Incidents).
func ReadAll[A any](ctx context.Context, src Source, query func(marketplace.View) (A, error)) (answer A, err error) {
	err = src.WithView(ctx, func(v marketplace.View) error {
		answer, err = query(v)
		return err
	})
	return answer, err
}

// desk is a view with its index. A failed lookup gives an empty value and sets err.
type desk struct {
	marketplace.View
	index marketplace.Index
	sys   *marketplace.System
	me    marketplace.Actor
	now   marketplace.Instant
	today marketplace.Date
	err   error

	drafts    []marketplace.Draft
	staff     []reader                                // see leadsAndCoordinators
	merged    *marketplace.Merges                     // see merges
	addresses map[marketplace.ID]string               // see addressOf
	checked   map[marketplace.ID][]*marketplace.Entry // see readAllApprovals

	confirming marketplace.ID // see ConfirmComputers
}

// Unwrap is for [marketplace.ViewAs].
func (d *desk) Unwrap() marketplace.View { return d.View }

func withDesk[T any](v marketplace.View, f func(*desk) (T, error)) (none T, _ error) {
	now := marketplace.InstantOf(v.Now())
	d := &desk{View: v, index: v.Index(), sys: v.System(), me: v.Actor(), now: now, today: now.Date()}
	answer, err := f(d)
	if err = cmp.Or(d.err, err); err != nil {
		return none, err
	}
	return answer, nil
}

// decide returns the drafts that f adds to the desk.
func decide(v marketplace.View, f func(*desk) error) ([]marketplace.Draft, error) {
	return withDesk(v, func(d *desk) ([]marketplace.Draft, error) {
		err := f(d)
		return d.drafts, err
	})
}

// found keeps a failure of the computer for later. A record that has not arrived is not one.
func (d *desk) found(err error) bool {
	if err != nil && marketplace.CodeOf(err) != marketplace.NotFound {
		d.err = cmp.Or(d.err, err)
	}
	return err == nil
}

// cached returns a value that depends only on the members and the index's lists. Callers must not change it.
func cached[T any](d *desk, key any, build func() T) T {
	cache, err := d.index.Cache()
	if !d.found(err) {
		return build()
	}
	if value, ok := cache.Load(key); ok {
		return value.(T)
	}
	value := build()
	if d.err == nil {
		cache.Store(key, value)
	}
	return value
}

func (d *desk) listed(list marketplace.SafetyList, about marketplace.ID) []*marketplace.Entry {
	entries, err := d.index.Listed(marketplace.SafetyKey{List: list, About: about})
	d.found(err)
	return entries
}

func (d *desk) rooms(filter marketplace.RoomSet) []marketplace.RoomPlace {
	rooms, err := d.index.Rooms(filter)
	d.found(err)
	return rooms
}

func (d *desk) roomsOf(host marketplace.ID) []marketplace.RoomPlace {
	return d.rooms(marketplace.RoomSet{Hosts: ids(host)})
}

func (d *desk) open(ref marketplace.Ref) fields {
	opened, err := d.Opened(ref)
	d.found(err)
	return opened
}

func (d *desk) text(ref marketplace.Ref, field marketplace.Field) string {
	text, err := d.Text(ref)
	d.found(err)
	return text[field]
}

func (d *desk) personName(id marketplace.ID) string {
	if p := d.sys.Persons[id]; p != nil {
		return cmp.Or(d.text(p.Name, marketplace.FieldName), "Someone")
	}
	return "Someone"
}

// roomTitle returns a room's title in quotation marks.
func (d *desk) roomTitle(id marketplace.ID) string {
	r, err := d.Room(id)
	if !d.found(err) {
		return "a room"
	}
	words, err := r.Words(d.Text)
	d.found(err)
	return "“" + cmp.Or(words[marketplace.FieldTitle], "Room in "+r.Facts.Outcode) + "”"
}

// guestNames returns the names of arrivals, or their aliases if the names cannot be read.
func (d *desk) guestNames(guests []marketplace.ID) string {
	var names []string
	for _, id := range guests {
		a, err := d.Arrival(id)
		if !d.found(err) {
			continue
		}
		opened, err := a.OpenedBy(d.me, d.Opened)
		d.found(err)
		name := strings.TrimSpace(opened[marketplace.FieldGivenName] + " " + opened[marketplace.FieldFamilyName])
		names = append(names, cmp.Or(name, d.text(a.AliasIn(), marketplace.FieldAlias), "A guest"))
	}
	return plural.And(names)
}

func (d *desk) booking(id marketplace.ID) (*marketplace.Room, *marketplace.Booking, error) {
	r, err := d.RoomOfBooking(id)
	if err != nil {
		return nil, nil, err
	}
	b, ok := r.BookingByID(id)
	if !ok {
		return nil, nil, notHere("booking")
	}
	return r, b, nil
}

func notHere(what string) error {
	return marketplace.Errorf(marketplace.NotFound, "Settle cannot find this %s. This computer may not be up to date. "+
		"Check the list again.", what)
}

func isStaff(a marketplace.Actor) bool {
	return a.Roles.Has(marketplace.RoleLead | marketplace.RoleCoordinator)
}

func (d *desk) isCoordinator() bool { return d.me.Roles.Has(marketplace.RoleCoordinator) }

// actsFor reports whether someone is a coordinator or a lead at org. Every lead acts for "".
func (d *desk) actsFor(a marketplace.Actor, org string) bool {
	return a.Roles.Has(marketplace.RoleCoordinator) || org == "" && isStaff(a) || d.sys.IsLeadAt(a, org, d.today)
}

// MaxText is the most characters in a report, a note or an outcome.
const MaxText = marketplace.MaxProse

// checkText tidies what someone typed. The refusal is about the field "text".
func checkText(what, text string) (string, error) {
	text = strings.TrimSpace(strings.ReplaceAll(text, "\r\n", "\n"))
	invalid := func(format string, args ...any) (string, error) {
		return "", marketplace.Errorf(marketplace.Invalid, format, args...).On("text")
	}
	hidden := func(r rune) bool { return unicode.IsControl(r) && r != '\n' && r != '\t' }
	switch length := utf8.RuneCountInString(text); {
	case text == "":
		return invalid("Enter the %s.", what)
	case length > MaxText:
		return invalid("The %s is too long, so it has not been saved. It must be %s or fewer, and you entered %s. "+
			"Shorten it, or send it in 2 parts.", what, plural.Of(MaxText, "character"), plural.Of(length, "character"))
	case !utf8.ValidString(text) || strings.ContainsFunc(text, hidden):
		return invalid("Some characters in the %s cannot be read. Remove them, or enter the text again.", what)
	}
	return text, nil
}

// ids returns the ids that are not zero.
func ids(all ...marketplace.ID) []marketplace.ID { return with(nil, all...) }

// with adds values to a set, leaving out zero. It never changes the slice that it is given.
func with[T comparable](set []T, more ...T) []T {
	var zero T
	for _, value := range more {
		if value != zero && !slices.Contains(set, value) {
			set = append(slices.Clip(set), value)
		}
	}
	return set
}

func compareIDs(a, b marketplace.ID) int { return slices.Compare(a[:], b[:]) }
