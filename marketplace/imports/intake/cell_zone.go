package intake

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// zoneOffsets are the time zones that recruitment agencies write, in minutes east of UTC. IST is India's.
var zoneOffsets = map[string]int{
	"utc": 0, "gmt": 0, "zulu": 0, "cet": 60, "cest": 120, "eet": 120, "eest": 180, "wat": 60, "cat": 120, "sast": 120,
	"eat": 180, "gst": 240, "pkt": 300, "ist": 330, "npt": 345, "pht": 480, "sgt": 480, "hkt": 480, "aest": 600, "edt": -240,
	"ghana time": 0, "nigeria time": 60, "nigerian time": 60, "lagos time": 60, "zimbabwe time": 120, "kenya time": 180,
	"nairobi time": 180, "dubai time": 240, "uae time": 240, "pakistan time": 300, "india time": 330, "indian time": 330,
	"india standard time": 330, "indian standard time": 330, "delhi time": 330, "nepal time": 345, "manila time": 480,
	"philippine time": 480, "philippines time": 480, "ph time": 480, "singapore time": 480,
}

var zoneName = regexp.MustCompile(`(?i)(?:utc|gmt) ?([-+−]) ?(0?\d|1[0-4])(?:[:.]?([0-5]\d))?\b|(?:utc|gmt)\b|\b(?:bst|uk time|london time|` +
	`(?:africa|america|asia|australia|europe)/\w+|` + strings.Join(slices.Sorted(maps.Keys(zoneOffsets)), "|") + `)\b`)

// zoneSuffix matches a time that ends in Z or an offset: 06:25Z, 06:25+05:30.
var zoneSuffix = regexp.MustCompile(`^(.*\d:?\d\d(?:\.\d+)?) ?(?:[Zz]|(\+\d\d:?\d\d)(?: [A-Z]{3,4})?)$`)

var (
	gluedZone = regexp.MustCompile(`(\d)([A-Z]{2,3}T)$`)
	// otherZone matches what may be a zone that Settle does not know, or one with several meanings, such as PST.
	otherZone = regexp.MustCompile(`\b[A-Z]{1,2}[SD]T\b\)?$|\(\p{Lu}[\pL ]+ [Tt]ime\)`)
)

// cutZone removes the time zone from a cell or heading. The zone is nil if the text names none.
func cutZone(text string) (rest string, zone *time.Location) {
	if len(text) > 2*spreadsheet.MaxHeading || strings.Trim(text, "0123456789-/.:T ") == "" {
		return text, nil
	}
	text = gluedZone.ReplaceAllString(zoneSuffix.ReplaceAllString(strings.Replace(text, "(Z)", "UTC", 1), "$1 UTC$2"), "$1 $2")
	found := zoneName.FindAllStringSubmatch(text, 2)
	if found == nil {
		return text, nil
	}
	m := found[len(found)-1]
	name := strings.ToLower(m[0])
	minutes, fixed := zoneOffsets[name]
	switch {
	case m[1] != "":
		hours, _ := strconv.Atoi(m[2])
		minutes, _ = strconv.Atoi(m[3]) // 0 if there are none
		if minutes += 60 * hours; m[1] != "+" {
			minutes = -minutes
		}
		zone = time.FixedZone(m[0], 60*minutes)
	case strings.Contains(name, "/"):
		var err error
		if zone, err = time.LoadLocation(m[0]); err != nil {
			return text, nil
		}
	case fixed && !strings.EqualFold(found[0][0], "bst"): // "BST/GMT" is UK time
		zone = time.FixedZone(m[0], 60*minutes)
	default:
		zone = core.London
	}
	return strings.Trim(strings.ReplaceAll(zoneName.ReplaceAllString(text, ""), "()", ""), " /"), zone
}

// zoneNamed reads a cell that is only a time zone, or returns nil.
func zoneNamed(cell string) *time.Location {
	if said := strings.ToLower(cell); said == "local" || said == "local time" {
		return core.London
	}
	for _, text := range []string{cell, cell + " time", "UTC" + strings.TrimPrefix(cell, "Z")} {
		if rest, zone := cutZone(text); rest == "" {
			return zone
		}
	}
	return nil
}
