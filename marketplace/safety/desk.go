package safety

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Source gives a snapshot to read. The store is one.
type Source interface {
	WithView(ctx context.Context, read func(command.View) error) error
}

// Read runs one of this package's queries on a snapshot: Read(ctx, store, IncidentByID, id).
func Read[Q, A any](ctx context.Context, src Source, query func(command.View, Q) (A, error), q Q) (A, error) {
	return ReadAll(ctx, src, func(v command.View) (A, error) { return query(v, q) })
}

// ReadAll is [Read] for a query without an argument: ReadAll(ctx, store, Incidents).
func ReadAll[A any](ctx context.Context, src Source, query func(command.View) (A, error)) (answer A, err error) {
	err = src.WithView(ctx, func(v command.View) error {
		answer, err = query(v)
		return err
	})
	return answer, err
}

// desk is a view with its index. A failed lookup gives an empty value and sets err.
type desk struct {
	command.View
	index command.Index
	sys   *core.System
	me    core.Actor
	now   core.Instant
	today core.Date
	err   error

	drafts    []core.Draft
	staff     []reader                  // see leadsAndCoordinators
	merged    *command.Merges           // see merges
	addresses map[core.ID]string        // see addressOf
	imported  map[core.ID][]core.ID     // see importedHostsOf
	checked   map[core.ID][]*core.Entry // see readAllApprovals

	confirming core.ID // see ConfirmComputers
}

// Unwrap is for [command.ViewAs].
func (d *desk) Unwrap() command.View { return d.View }

func withDesk[T any](v command.View, f func(*desk) (T, error)) (none T, _ error) {
	now := core.InstantOf(v.Now())
	d := &desk{View: v, index: v.Index(), sys: v.System(), me: v.Actor(), now: now, today: now.Date()}
	answer, err := f(d)
	if err = cmp.Or(d.err, err); err != nil {
		return none, err
	}
	return answer, nil
}

// decide returns the drafts that f adds to the desk.
func decide(v command.View, f func(*desk) error) ([]core.Draft, error) {
	return withDesk(v, func(d *desk) ([]core.Draft, error) {
		err := f(d)
		return d.drafts, err
	})
}

// found keeps a failure of the computer for later. A record that has not arrived is not one.
func (d *desk) found(err error) bool {
	if err != nil && core.CodeOf(err) != core.NotFound {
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

func (d *desk) listed(list command.SafetyList, about core.ID) []*core.Entry {
	entries, err := d.index.Listed(command.SafetyKey{List: list, About: about})
	d.found(err)
	return entries
}

func (d *desk) rooms(filter command.RoomSet) []command.RoomPlace {
	rooms, err := d.index.Rooms(filter)
	d.found(err)
	return rooms
}

func (d *desk) roomsOf(host core.ID) []command.RoomPlace {
	return d.rooms(command.RoomSet{Hosts: ids(host)})
}

func (d *desk) open(ref core.Ref) fields {
	opened, err := d.Opened(ref)
	d.found(err)
	return opened
}

func (d *desk) text(ref core.Ref, field core.Field) string {
	text, err := d.Text(ref)
	d.found(err)
	return text[field]
}

func (d *desk) personName(id core.ID) string {
	if p := d.sys.Persons[id]; p != nil {
		return cmp.Or(d.text(p.Name, core.FieldName), "Someone")
	}
	return "Someone"
}

// roomTitle returns a room's title in quotation marks.
func (d *desk) roomTitle(id core.ID) string {
	r, err := d.Room(id)
	if !d.found(err) {
		return "a room"
	}
	words, err := r.Words(d.Text)
	d.found(err)
	return "“" + cmp.Or(words[core.FieldTitle], "Room in "+r.Facts.Outcode) + "”"
}

// guestNames returns the names of arrivals, or their aliases if the names cannot be read.
func (d *desk) guestNames(guests []core.ID) string {
	var names []string
	for _, id := range guests {
		a, err := d.Arrival(id)
		if !d.found(err) {
			continue
		}
		opened, err := a.OpenedBy(d.me, d.Opened)
		d.found(err)
		name := strings.TrimSpace(opened[core.FieldGivenName] + " " + opened[core.FieldFamilyName])
		names = append(names, cmp.Or(name, d.text(a.AliasIn(), core.FieldAlias), "A guest"))
	}
	return plural.And(names)
}

func (d *desk) booking(id core.ID) (*core.Room, *core.Booking, error) {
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
	return core.Errorf(core.NotFound, "Settle cannot find this %s. This computer may not be up to date. "+
		"Check the list again.", what)
}

func isStaff(a core.Actor) bool {
	return a.Roles.Has(core.RoleLead | core.RoleCoordinator)
}

func (d *desk) isCoordinator() bool { return d.me.Roles.Has(core.RoleCoordinator) }

// hasCoordinated reports whether someone is a coordinator, or once was.
func (d *desk) hasCoordinated(person core.ID) bool {
	p := d.sys.Persons[person]
	return p != nil && p.EverHeld(core.RoleCoordinator)
}

// actsFor reports whether someone is a coordinator or a lead at org. Every lead acts for "".
func (d *desk) actsFor(a core.Actor, org string) bool {
	isForAnyLead := org == "" && isStaff(a)
	return a.Roles.Has(core.RoleCoordinator) || isForAnyLead || d.sys.IsLeadAt(a, org, d.today)
}

// MaxText is the most characters in a report, a note or an outcome.
const MaxText = core.MaxProse

// checkText tidies what someone typed. The refusal is about the field "text".
func checkText(what, text string) (string, error) {
	text = strings.TrimSpace(strings.ReplaceAll(text, "\r\n", "\n"))
	invalid := func(format string, args ...any) (string, error) {
		return "", core.Errorf(core.Invalid, format, args...).On("text")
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
func ids(all ...core.ID) []core.ID { return with(nil, all...) }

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

func compareIDs(a, b core.ID) int { return slices.Compare(a[:], b[:]) }

// without removes values from a set. It never changes the slice that it is given.
func without[T comparable](set, less []T) []T {
	return slices.DeleteFunc(slices.Clone(set), func(value T) bool { return slices.Contains(less, value) })
}
