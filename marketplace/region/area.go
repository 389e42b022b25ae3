package region

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

const checkAddress = "Check the full postcode at lha-direct.voa.gov.uk."

// AreaFor returns the rental area for a room in an outcode: the named one, or else the outcode's own. The warning is for
// whoever lists the room, and is empty if there is no doubt.
func AreaFor(ref *assets.Reference, outcode, named string) (area, warning string, err error) {
	mapped, known := ref.MappedArea(outcode)
	suggested, _ := ref.AreaOf(outcode)
	if area, _ = AreaNamed(ref.Areas(), named); area == "" {
		area = suggested.Area
	}
	switch {
	case !known && ref.OutsideEngland(outcode):
		return "", "", core.Errorf(core.Refused, "%s is outside England, so Settle has no rent cap for it. "+
			"Check the postcode, or ask your coordinator to add a rental area for this postcode.", outcode).On("outcode")
	case area == "":
		return "", "", invalid("area", "Settle cannot find the rental area for %s. Check the postcode, or choose the rental area.", outcode)
	case !known:
		warning = fmt.Sprintf("Settle cannot find the rental area for %s. Your coordinator will be asked to check the area "+
			"you chose.", outcode)
	case area != mapped.Area && area == suggested.Area:
		warning = fmt.Sprintf("%s is in the %s rental area, which has no rent cap yet. "+
			"Settle will use the cap for %s until your coordinator checks this room.",
			outcode, mapped.Area, area)
	case area != mapped.Area:
		warning = fmt.Sprintf("Most homes in %s are in the %s rental area, not %s. Your coordinator will be asked to check this room.",
			outcode, mapped.Area, area)
	case mapped.Basis == assets.BasisBorder:
		warning = fmt.Sprintf("Part of %s is outside England. The cap for %s only applies to the English part. %s", outcode, area, checkAddress)
	case mapped.Check && mapped.Second != "":
		warning = fmt.Sprintf("%s is mainly in the %s rental area, but some homes may be in %s. %s", outcode, area, mapped.Second, checkAddress)
	case mapped.Check:
		warning = fmt.Sprintf("%s is mainly in the %s rental area, but some homes are in a different area. %s", outcode, area, checkAddress)
	}
	return area, warning, nil
}

// AreaNamed finds an area whatever its case and punctuation, reading "&" as "and". An unknown name is returned as typed.
func AreaNamed(areas []string, typed string) (area string, ok bool) {
	typed = strings.TrimSpace(typed)
	if typed == "" || slices.Contains(areas, typed) {
		return typed, typed != ""
	}
	folded := written.Fold(typed)
	for _, area := range areas {
		if written.Fold(area) == folded {
			return area, true
		}
	}
	return typed, false
}

// UnknownArea returns the error for a name that is not one of the areas.
func UnknownArea(areas []string, typed string) error {
	advice := "Check the name, or add the area to the rent cap first."
	if similar := written.Closest(typed, areas, 3); len(similar) > 0 {
		advice = "Did you mean " + strings.Join(similar, " or ") + "?"
	}
	return invalid("area", "There is no rental area called %.80q. %s", typed, advice)
}

// SetArea corrects the rental area of a postcode district. Rooms that are already listed keep theirs.
type SetArea struct {
	Postcode string // whole, or its first part
	Area     string // empty goes back to the built-in area
}

// Decide implements [command.Command].
func (c SetArea) Decide(v command.View) ([]core.Draft, error) {
	if err := requireCoordinator(v, "change the rental area of a postcode"); err != nil {
		return nil, err
	}
	outcode, ok := assets.Outcode(c.Postcode)
	if !ok {
		return nil, invalid("outcode", "Enter the first part of a postcode, like LS9.")
	}
	var areas []string
	if policy, ok := v.System().CapOn(core.DateOf(v.Now())); ok {
		areas = slices.Sorted(maps.Keys(policy.Areas))
	}
	area, ok := AreaNamed(areas, c.Area)
	if !ok && area != "" {
		return nil, UnknownArea(areas, area)
	}
	return []core.Draft{{Fact: &core.OutcodeSet{Outcode: outcode, Area: area}}}, nil
}
