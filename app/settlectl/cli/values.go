package cli

import (
	"errors"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"time"

	"github.com/alecthomas/kong"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
)

// Mappers read the domain's values from the command line, with the domain's own sentences for what is wrong.
func (e *Env) Mappers() []kong.Option {
	return []kong.Option{
		mappedWithTag(func(s string, tag *kong.Tag) (core.Date, error) { return e.dateIn(s, tag.Get("year")) }),
		mapped(core.ParseFeatures),
		mapped(core.ParseRoles),
		mapped(core.ParseReason),
		mapped(core.ParseOfferKind),
		mapped(core.ParseBookingState),
		mapped(e.instant),
		mapped(ParsePence),
		mapped(parseBy),
	}
}

// mapped reads values of a type with parse.
func mapped[T any](parse func(string) (T, error)) kong.Option {
	return mappedWithTag(func(s string, _ *kong.Tag) (T, error) { return parse(s) })
}

func mappedWithTag[T any](parse func(string, *kong.Tag) (T, error)) kong.Option {
	return kong.TypeMapper(reflect.TypeFor[T](), kong.MapperFunc(func(ctx *kong.DecodeContext, target reflect.Value) error {
		var s string
		if err := ctx.Scan.PopValueInto(ctx.Value.Name, &s); err != nil {
			return err
		}
		v, err := parse(s, ctx.Value.Tag)
		if err != nil {
			return errors.New(strings.TrimSuffix(err.Error(), "."))
		}
		target.Set(reflect.ValueOf(v))
		return nil
	}))
}

// Date reads a day as people write it, day first. One without a year is the next such day.
func (e *Env) Date(s string) (core.Date, error) { return e.dateIn(s, "") }

// dateIn is [Env.Date] for a flag whose year tag may be "past" or "nearest".
func (e *Env) dateIn(s, year string) (_ core.Date, err error) {
	var at time.Time
	switch now := e.Time().In(core.London); year {
	case "past":
		at, err = written.DayField{Max: now}.Read(s, written.Open, now)
	case "nearest":
		at, err = written.DayField{}.Read(s, written.Open, now)
	default:
		at, _, err = written.Moment(s, written.Open, now)
	}
	if err != nil {
		return 0, fmt.Errorf("%q: %w. Enter a date like 7 December 2026, 7/12/2026 or 2026-12-07", OneLine(Clip(s)), err)
	}
	day := core.NewDate(at.Date())
	if !day.Valid() {
		return 0, fmt.Errorf("you cannot use %s. Enter a date between the years 2000 and 2199", day.Long())
	}
	return day, nil
}

// instant parses a date and time, in UK time unless a zone is given.
func (e *Env) instant(s string) (time.Time, error) {
	at, timed, err := written.Moment(s, written.Open, e.Time().In(core.London))
	if err != nil || !timed {
		return at, errors.New("enter a date and time, such as 2027-01-05T09:00:00Z or 5 January 2027, 9:00")
	}
	return at, nil
}

// NowIn finds --now anywhere in the arguments, because dates without a year depend on it.
func (e *Env) NowIn(args []string) time.Time {
	for i, a := range args {
		said, ok := strings.CutPrefix(a, "--now=")
		if a == "--now" && i+1 < len(args) {
			said, ok = args[i+1], true
		}
		if a == "--" || !ok {
			continue
		}
		if at, err := e.instant(said); err == nil {
			return at
		}
	}
	return time.Time{}
}

// ParsePence reads an amount: a bare number is in pence, one with a pound sign in pounds, for a week where it does not say
// otherwise.
func ParsePence(s string) (core.Pence, error) {
	if strings.Trim(s, "0123456789") == "" {
		if n, err := strconv.ParseInt(s, 10, 64); err == nil && n <= 1_000_000_000 {
			return core.Pence(n), nil
		}
	} else if p, ok := written.Rent(s, written.Week); ok && strings.Contains(written.Fold(s), "gbp") {
		return core.Pence(p), nil
	}
	return 0, fmt.Errorf("%q is not a valid amount. Enter an amount like £115, or 11500 in pence", OneLine(Clip(s)))
}

// groupings are what a report can be grouped by.
var groupings = []struct {
	name string
	by   nights.By
}{
	{"month", nights.ByMonth},
	{"host_org", nights.ByHostOrg},
	{"guest_org", nights.ByGuestOrg},
	{"area", nights.ByArea},
	{"staff_group", nights.ByGroup},
	{"supply", nights.BySupply},
}

func parseBy(s string) (nights.By, error) {
	var by nights.By
next:
	for name := range strings.SplitSeq(s, ",") {
		for _, g := range groupings {
			if g.name == strings.TrimSpace(name) {
				by |= g.by
				continue next
			}
		}
		return 0, errors.New("enter month, host_org, guest_org, area, staff_group or supply. Use commas to choose more than one")
	}
	return by, nil
}

// ReasonsHelp returns the help of a reason.
func ReasonsHelp() string {
	var names []string
	for r := core.ReasonOther; r <= core.ReasonHostUnavailable; r++ {
		names = append(names, r.String())
	}
	return "The reason. Use one of these: " + strings.Join(names, ", ") + "."
}

// KindsHelp returns the kinds of offer.
func KindsHelp() string {
	var names []string
	for _, k := range core.OfferKinds() {
		names = append(names, k.String())
	}
	return strings.Join(names, ", ")
}

// EnumByName returns the enum value with a name, or zero.
func EnumByName[T interface {
	~uint8
	fmt.Stringer
}](name string, last T) T {
	for v := range last {
		if v.String() == name {
			return v
		}
	}
	if last.String() == name {
		return last
	}
	return 0
}
