package assets

import (
	"strings"

	"settle.example/settle/internal/written"
)

var outcodeColumns = []string{"outcode", "lat", "lon", "town"}

// The box that holds the United Kingdom and the Crown dependencies, in
// degrees. A position outside it is refused: latitude and longitude swapped,
// or a minus sign lost.
const (
	minLat, maxLat = 49.0, 61.0
	minLon, maxLon = -9.0, 2.0
)

// outcodeCentre is a postcode district with its centre.
type outcodeCentre struct {
	Outcode  string // as "GU2"
	Lat, Lon float64
	Town     string // the town, or the county where no town is known
}

// OutcodePosition returns the centre of an outcode or of the outcode of a full
// postcode, in any case.
func (r *Reference) OutcodePosition(outcode string) (lat, lon float64, ok bool) {
	c, ok := r.outcode(outcode)
	return c.Lat, c.Lon, ok
}

// OutcodeTown returns the town of an outcode or of a full postcode.
func (r *Reference) OutcodeTown(outcode string) (town string, ok bool) {
	c, ok := r.outcode(outcode)
	return c.Town, ok
}

// outcode finds the district of an outcode or postcode.
func (r *Reference) outcode(s string) (outcodeCentre, bool) {
	code, ok := Outcode(s)
	if !ok {
		return outcodeCentre{}, false
	}
	i, ok := r.outcodeAt[code]
	if !ok {
		return outcodeCentre{}, false
	}
	return r.outcodes[i], true
}

// Outcode returns the outcode of an outcode or of a full postcode, in upper
// case: "GU2" of "gu2", "gu2 7xx" and "GU27XX". Whether the district exists is
// for OutcodePosition to say.
func Outcode(s string) (string, bool) {
	out, _, ok := written.Postcode(s)
	return out, ok
}

// NormalisePostcode returns a full postcode as "GU2 7XX", and whether s has
// the form of one. Spaces and case do not matter.
func NormalisePostcode(s string) (string, bool) {
	out, in, ok := written.Postcode(s)
	if !ok || in == "" {
		return "", false
	}
	return out + " " + in, true
}

// isOutcode reports whether s is an outcode and nothing else.
func isOutcode(s string) bool {
	out, in, ok := written.Postcode(s)
	return ok && in == "" && out == s
}

// postcodeArea returns the leading letters of an outcode or postcode.
func postcodeArea(s string) string {
	return s[:len(s)-len(strings.TrimLeft(s, "ABCDEFGHIJKLMNOPQRSTUVWXYZ"))]
}

// readOutcodes fills outcodes and outcodeAt.
func (r *Reference) readOutcodes(t *table) {
	r.outcodes, r.outcodeAt = make([]outcodeCentre, 0, len(t.rows)), make(map[string]int, len(t.rows))
	for _, x := range t.rows {
		c := outcodeCentre{Outcode: strings.ToUpper(x.text("outcode")), Town: x.text("town")}
		if c.Outcode != "" && !isOutcode(c.Outcode) {
			x.bad("outcode", "%q is not valid. Enter the first part of a postcode, like GU2", clip(c.Outcode))
			continue
		}
		c.Lat, c.Lon = x.position()
		if x.unique("outcode", c.Outcode, r.outcodeAt) {
			r.outcodeAt[c.Outcode] = len(r.outcodes)
			r.outcodes = append(r.outcodes, c)
		}
	}
}

// position reads the columns lat and lon.
func (r row) position() (lat, lon float64) {
	return r.decimal("lat", minLat, maxLat), r.decimal("lon", minLon, maxLon)
}

// postcode reads a full postcode.
func (r row) postcode(column string) string {
	s := r.text(column)
	if s == "" {
		return ""
	}
	p, ok := NormalisePostcode(s)
	if !ok {
		r.bad(column, "%q is not a postcode. Enter a full postcode, like GU2 7XX", clip(s))
	}
	return p
}

// optionalPostcode reads a postcode that may be blank.
func (r row) optionalPostcode(column string) string {
	if r.optional(column) == "" {
		return ""
	}
	return r.postcode(column)
}

// unique reports whether a key is new in its column, and says so when it is
// not. A blank key has been reported already.
func (r row) unique(column, key string, seen map[string]int) bool {
	if key == "" {
		return false
	}
	if _, twice := seen[key]; twice {
		r.bad(column, "%q is also on an earlier line. Remove one of the lines", clip(key))
		return false
	}
	return true
}
