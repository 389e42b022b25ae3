package older

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
)

// Warning says who may be behind, and what could go wrong. It is zero if nobody is.
type Warning struct {
	Title, Detail string
}

// String returns the whole warning, or "" if there is none.
func (w Warning) String() string {
	if w.Title == "" {
		return ""
	}
	return w.Title + ". " + w.Detail
}

// Now returns the warning for all the features that are in use.
func Now(v marketplace.View) (Warning, error) {
	needs, err := needsOf(v)
	if err != nil || len(needs) == 0 {
		return Warning{}, err
	}
	return behind(v, needs, computersConcerned(v, needs))
}

// Before returns the warning for a step that uses a feature, perhaps for some hosts or volunteers.
func Before(v marketplace.View, feature Feature, people ...marketplace.ID) (Warning, error) {
	needs := []need{{feature, people}}
	return behind(v, needs, computersConcerned(v, needs))
}

// For returns the warning for a step that only depends on one colleague's computers.
func For(v marketplace.View, feature Feature, colleague marketplace.ID) (Warning, error) {
	needs := []need{{feature: feature}}
	theirs := slices.DeleteFunc(computersConcerned(v, needs), func(a marketplace.Actor) bool { return a.Person != colleague })
	return behind(v, needs, theirs)
}

func behind(v marketplace.View, needs []need, computers []marketplace.Actor) (Warning, error) {
	names, unmet := map[string]bool{}, map[Feature]bool{}
	for _, owner := range computers {
		level, err := LevelOf(v, owner.Device)
		if err != nil {
			return Warning{}, err
		}
		for _, n := range needs {
			if level >= features[n.feature].level || !n.concerns(v.System(), owner) {
				continue
			}
			name, err := nameOf(v, owner)
			if err != nil {
				return Warning{}, err
			}
			names[name], unmet[n.feature] = true, true
		}
	}
	return word(slices.Sorted(maps.Keys(names)), slices.Sorted(maps.Keys(unmet))), nil
}

// computersConcerned leaves out this computer, removed ones and keys that have been replaced.
func computersConcerned(v marketplace.View, needs []need) (all []marketplace.Actor) {
	sys := v.System()
	leftOut := map[marketplace.DeviceID]bool{v.Actor().Device: true}
	for id, device := range sys.Devices {
		leftOut[device.Of] = true
		owner, member := sys.ActorOf(id)
		if member && slices.ContainsFunc(needs, func(n need) bool { return n.concerns(sys, owner) }) {
			all = append(all, owner)
		}
	}
	return slices.DeleteFunc(all, func(owner marketplace.Actor) bool { return leftOut[owner.Device] })
}

func nameOf(v marketplace.View, owner marketplace.Actor) (string, error) {
	switch {
	case v.System().WasNamed(owner.Device):
		return "the always-on computer at " + marketplace.OrgLabel(owner.Org), nil
	case owner.Person == v.Actor().Person:
		return "your other computer", nil
	}
	text, err := v.Text(v.System().Persons[owner.Person].Name)
	return cmp.Or(text[marketplace.FieldName], "a colleague"), err
}

// namesInTitle keeps a title short. More names than this go into the detail.
const namesInTitle = 3

func word(names []string, unmet []Feature) Warning {
	if len(names) == 0 {
		return Warning{}
	}
	var detail []string
	who := plural.And(names)
	if len(names) > namesInTitle {
		who, detail = plural.Of(len(names), "colleague"), []string{"They are " + who + "."}
	}
	for _, feature := range unmet {
		detail = append(detail, "An older version "+features[feature].harm)
	}
	detail = append(detail, "Ask them to install the latest version, open it and share their changes.")
	first := []rune(who)
	who = strings.ToUpper(string(first[0])) + string(first[1:])
	return Warning{Title: who + " may have an older version of Settle", Detail: strings.Join(detail, " ")}
}
