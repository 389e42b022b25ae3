package intake

import (
	"regexp"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// These match folded text.
var (
	sharedBathroom  = regexp.MustCompile(`\b(shared|family)\w*`)
	privateBathroom = regexp.MustCompile(`\b(own(\b|bath|shower)|private|en suite)\w*|ensuite\w*`)
	// bedWithBathroom asks for more, because a "Private room" may share one.
	bedWithBathroom = regexp.MustCompile(`\b((own|private) (\w+ )?(bath|shower|wet ?room|wc|loo|toilet|facilities)|en suite|private$)\w*|ensuite\w*`)
	countsBathrooms = regexp.MustCompile(`^[\d ]*(bath\w*)?$`)
	// takenForPrivate is what Settle 0.9.0 and earlier read as private, even in "down" or after "no".
	takenForPrivate = regexp.MustCompile(`own|private|en ?suite`)
)

// otherSharedRoom says nothing about the bathroom, unless the cell goes on: "Shared kitchen and bathroom".
var otherSharedRoom = regexp.MustCompile(`(?i)\b(shared|family) (kitchen|lounge|living room|garden|house|flat)\s*([,;.)]\s*(en|own|private)|[.)]?$)`)

var hardlyPrivate = regexp.MustCompile(`(?i)\?$|\b(maybe|possibly|tbc|unsure|not sure|unknown if|^own (sink|basin))\b`)

// bathroom reads what people write: "1 private bath", "Shared half-bath", "ensuite", "1 bath"; and a yes or no beneath a
// heading that says one of these. doubts means that the row may have been taken for private, but does not say so.
func (r *reader) bathroom() (kind core.Bathroom, doubts bool) {
	said, bed := r.text("bathroom"), r.text("beds")
	if yes, ok := written.YesNo(said); ok && r.m.has("bathroom") {
		heading := written.Fold(r.t.Header[r.m["bathroom"]])
		kind = bathroomIn(heading, privateBathroom)
		switch {
		case yes:
			return kind, kind == core.BathroomUnknown && takenForPrivate.MatchString(heading)
		case kind == core.BathroomPrivate:
			return core.BathroomShared, false
		}
		return core.BathroomUnknown, false
	}
	kind = bathroomIn(said, privateBathroom)
	if kind == core.BathroomPrivate && hardlyPrivate.MatchString(said) {
		kind = core.BathroomUnknown
	}
	if kind == core.BathroomUnknown && !privateBathroom.MatchString(written.Fold(said)) {
		kind = bathroomIn(bed, bedWithBathroom) // "Single en-suite"
	}
	if kind != core.BathroomUnknown {
		return kind, false
	}
	if !countsBathrooms.MatchString(written.Fold(said)) {
		r.warn("Settle cannot tell from “%s” whether the bathroom is private or shared. Enter Private or Shared.", spreadsheet.Short(said))
	}
	return kind, takenForPrivate.MatchString(written.Fold(said + " " + bed))
}

func bathroomIn(cell string, private *regexp.Regexp) core.Bathroom {
	cell = otherSharedRoom.ReplaceAllString(cell, "$3")
	switch {
	case affirms(cell, sharedBathroom):
		return core.BathroomShared
	case affirms(cell, private):
		return core.BathroomPrivate
	}
	return core.BathroomUnknown
}
