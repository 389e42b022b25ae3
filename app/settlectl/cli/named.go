package cli

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"unicode"

	"github.com/alecthomas/kong"

	"settle.example/settle/assets"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
)

// PlaceNamed returns the place that people mean: a site by code or name, a postcode or its first half, an airport or a town.
func (e *Env) PlaceNamed(typed string) (assets.Place, error) {
	ref, err := e.Reference()
	if err != nil {
		return assets.Place{}, err
	}
	found, clear := ref.PlaceNamed(typed)
	switch {
	case len(found) == 0:
		return assets.Place{}, core.Errorf(core.NotFound, "Settle cannot find a place called %q. "+
			"Try a hospital's name or code, a postcode such as GU2, or an airport.", OneLine(Clip(typed)))
	case clear:
		return found[0], nil
	}
	var names []string
	for _, p := range found[:min(6, len(found))] {
		if strings.HasPrefix(p.Code, p.Name) { // a town, or nothing but a code
			names = append(names, p.Code)
		} else {
			names = append(names, p.Name+" ("+p.Code+")")
		}
	}
	return assets.Place{}, core.Errorf(core.NotFound, "%q matches more than one place. "+
		"Enter the name or code of one of these: %s.", OneLine(Clip(typed)), strings.Join(names, "; "))
}

// ResolveOrganisations turns the names in flags into codes. It runs after parsing, because only the store knows the
// employers that a coordinator has added.
func (e *Env) ResolveOrganisations(parsed *kong.Context) error {
	for _, flag := range parsed.Flags() {
		typed, _ := reflect.TypeAssert[Organisation](flag.Target)
		if typed == "" {
			continue
		}
		ref, err := e.Reference()
		if err != nil {
			return err
		}
		code, err := OrganisationIn(ref, string(typed))
		if err != nil {
			return UsageError{Err: fmt.Errorf("--%s: %w", flag.Name, err)}
		}
		flag.Target.SetString(string(code))
	}
	return nil
}

// Organisation calls [OrganisationIn], and loads the reference data only if something was typed.
func (e *Env) Organisation(typed string) (Organisation, error) {
	if typed == "" {
		return "", nil // without loading the reference data
	}
	ref, err := e.Reference()
	if err != nil {
		return "", err
	}
	return OrganisationIn(ref, typed)
}

// OrganisationIn returns the code of an organisation that is given by its code or by what people call it; empty for an
// empty text. Codes that are in no list are taken as they are: an organisation may be recorded later, or elsewhere.
func OrganisationIn(ref *assets.Reference, typed string) (Organisation, error) {
	code := strings.ToUpper(strings.TrimSpace(typed))
	if _, known := ref.Organisation(code); known || len(code) <= 3 {
		return Organisation(code), nil
	}
	if code, ok := intake.RoomsBy(ref).Trust(typed); ok {
		return Organisation(code), nil
	}
	if isCode(typed) {
		return Organisation(code), nil
	}
	names := map[string]string{}
	for _, o := range ref.Organisations() {
		if o.Until.IsZero() {
			names[o.Name] = o.Code
		}
	}
	nearest := slices.DeleteFunc(slices.Sorted(maps.Keys(names)), func(name string) bool { return !written.Holds(written.Fold(name), typed) })
	if nearest = nearest[:min(len(nearest), 8)]; len(nearest) == 0 {
		nearest = written.Closest(typed, slices.Sorted(maps.Keys(names)), 3)
	}
	if len(nearest) == 0 {
		return "", fmt.Errorf("there is no organisation called %q. Check the name, or use its ODS code", OneLine(Clip(typed)))
	}
	for i, name := range nearest {
		nearest[i] = name + " (" + names[name] + ")"
	}
	return "", fmt.Errorf("it is not clear which organisation you mean by %q. Enter the name or code of one of these: %s", OneLine(Clip(typed)), strings.Join(nearest, ", "))
}

// Organisation is the code of an organisation.
type Organisation string

// isCode distinguishes a code from a name: it has only capitals and digits, or is shorter than any name.
func isCode(typed string) bool {
	typed = strings.TrimSpace(typed)
	if strings.ContainsFunc(typed, func(r rune) bool { return r != '-' && !unicode.IsLetter(r) && !unicode.IsDigit(r) }) {
		return false
	}
	return len(typed) <= 3 || typed == strings.ToUpper(typed) || strings.ContainsAny(typed, "0123456789")
}

// Languages returns the codes of languages that are given by code or name; none for empty ones.
func (e *Env) Languages(typed ...string) ([]string, error) {
	ref, err := e.Reference()
	if err != nil {
		return nil, err
	}
	var codes []string
	for _, t := range typed {
		if strings.TrimSpace(t) == "" {
			continue
		}
		l, ok := ref.Language(t)
		if !ok {
			l, ok = ref.LanguageNamed(t)
		}
		if !ok {
			return nil, core.Errorf(core.NotFound, "Settle cannot find a language called %q. %s", OneLine(Clip(t)), suggestLanguages(ref, t))
		}
		codes = append(codes, l.Code)
	}
	return codes, nil
}

// suggestLanguages suggests similar language names, or explains the format.
func suggestLanguages(ref *assets.Reference, typed string) string {
	var names []string
	for _, l := range ref.Languages() {
		names = append(names, l.Name)
	}
	if like := written.Closest(typed, names, 3); len(like) > 0 {
		return "Did you mean one of these: " + strings.Join(like, ", ") + "?"
	}
	return "Enter its English name, such as Malayalam, or its code, such as ml."
}

// Airports returns the codes of airports that are given by code or name.
func (e *Env) Airports(typed ...string) ([]string, error) {
	ref, err := e.Reference()
	if err != nil {
		return nil, err
	}
	var codes []string
	for _, t := range typed {
		if strings.TrimSpace(t) == "" {
			continue
		}
		if a, ok := ref.Airport(t); ok {
			codes = append(codes, a.Code)
			continue
		}
		found := slices.DeleteFunc(ref.FindPlace(t), func(p assets.Place) bool { return p.Kind != assets.PlaceAirport })
		if len(found) != 1 {
			return nil, core.Errorf(core.NotFound, "Settle cannot identify the airport from %q. "+
				"Enter the airport's code, such as LHR.", OneLine(Clip(t)))
		}
		codes = append(codes, found[0].Code)
	}
	return codes, nil
}

// Outcodes returns the outcodes of full or partial postcodes.
func Outcodes(typed ...string) ([]string, error) {
	var all []string
	for _, t := range typed {
		if strings.TrimSpace(t) == "" {
			continue
		}
		outcode, _, ok := written.Postcode(t)
		if !ok {
			return nil, core.Errorf(core.Invalid, "%q is not a postcode. Enter a full postcode or its first "+
				"part, such as GU2.", OneLine(Clip(t)))
		}
		all = append(all, outcode)
	}
	return all, nil
}

// Only returns the only element of a list, if any.
func Only(all []string) string { return strings.Join(all, "") }

// StaffGroup reads a staff group's code or label.
func StaffGroup(e *Env, typed string) (string, error) {
	ref, err := e.Reference()
	if err != nil || typed == "" {
		return "", err
	}
	var codes []string
	for _, g := range ref.StaffGroups() {
		if strings.EqualFold(typed, g.Code) || strings.EqualFold(typed, g.Code+"s") || strings.EqualFold(typed, g.Label) {
			return g.Code, nil
		}
		codes = append(codes, g.Code)
	}
	return "", UsageError{Err: fmt.Errorf("--group must be one of %s", strings.Join(codes, ", "))}
}
