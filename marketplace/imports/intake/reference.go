package intake

import (
	"cmp"
	"fmt"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/region"
)

// RoomsBy are options that find outcodes, rental areas and organisations by the reference data.
func RoomsBy(ref *assets.Reference) RoomOptions {
	areas := map[string]string{}
	for _, a := range ref.Areas() {
		areas[written.Fold(a)] = a
	}
	return RoomOptions{
		Position: ref.OutcodePosition,
		Area: func(outcode string) (area string, check, ok bool) {
			g, ok := ref.AreaOf(outcode)
			return g.Area, g.Check, ok
		},
		AreaNamed: func(text string) (string, bool) {
			area, ok := areas[written.Fold(text)]
			return area, ok
		},
		Trust:     namesIn(ref).trust,
		checkArea: func(outcode, named string) (string, string, error) { return region.AreaFor(ref, outcode, named) },
	}
}

// ArrivalsBy are options that read professions, organisations, sites, airports and languages by the reference data.
func ArrivalsBy(ref *assets.Reference) ArrivalOptions {
	n := namesIn(ref)
	return ArrivalOptions{
		StaffGroup: func(profession string) (code, label string) {
			g := ref.StaffGroupOf(profession)
			return g.Code, g.Label
		},
		Trust:        n.trust,
		Site:         n.site,
		names:        n,
		Airport:      airportBy(ref),
		AirportNamed: n.airport,
		Language:     n.language,
	}
}

// OffersBy returns options that look up organisations, airports and languages in the reference data, and volunteers
// among the members.
func OffersBy(ref *assets.Reference, members []query.MemberRow) OfferOptions {
	n := namesIn(ref)
	return OfferOptions{Volunteer: volunteerFinder(members), Trust: n.trust, Airport: airportBy(ref), AirportNamed: n.airport, Language: n.language}
}

func airportBy(ref *assets.Reference) func(code string) bool {
	return func(code string) bool {
		_, ok := ref.Airport(code)
		return ok
	}
}

// area returns the rental area that the row names, or else that of its outcode.
func (r *reader) area(outcode string, o *RoomOptions) string {
	area, warning := r.text("rental_area"), ""
	if area != "" && o.AreaNamed != nil {
		if named, ok := o.AreaNamed(area); ok {
			area = named
		}
	}
	if area == "" && o.Area != nil && outcode != "" {
		if usual, check, ok := o.Area(outcode); ok {
			if area = usual; check {
				warning = fmt.Sprintf("%s is probably in the %s rental area. Check this, because the rent cap depends on the area.", outcode, area)
			}
		}
	}
	if o.checkArea != nil && outcode != "" {
		var err error
		if area, warning, err = o.checkArea(outcode, area); err != nil {
			r.fail("outcode", "%s", core.Sentence(err))
		}
	}
	if warning != "" {
		r.remarks = append(r.remarks, warning)
	}
	if area == "" {
		return r.needed("rental_area")
	}
	return area
}

// site returns the code of the row's workplace. For one that is not listed, its outcode is enough to find rooms.
func (r *arrivalReader) site(employer string) string {
	const field = "work_site_postcode"
	text, n := r.text(field), r.o.names
	if text == "" {
		return r.siteNamedAsEmployer(employer)
	}
	if n != nil {
		if code, ok := n.siteOf(employer, text); ok {
			r.warnOfGuessedSite(employer, text, code)
			return code
		}
	}
	if r.o.Site != nil {
		if code, ok := r.o.Site(text); ok {
			return code
		}
	}
	if n == nil {
		r.keep(field, text)
		return ""
	}
	r.kept = append(r.kept, storedLabel(r.columns, field)+": "+text)
	outcode, _ := assets.Outcode(cmp.Or(postcodeWithin.FindString(text), text))
	if _, known := n.ref.Workplace(outcode); known {
		r.remarks = append(r.remarks, fmt.Sprintf("Settle does not recognise the workplace “%s”, so it will look for rooms near %s.", spreadsheet.Short(text), outcode))
		return outcode
	}
	r.remarks = append(r.remarks, fmt.Sprintf("Settle does not recognise the workplace “%s” and has added it to the notes. "+
		"Add the workplace’s postcode to your list, or ask your coordinator to add the workplace.", spreadsheet.Short(text)))
	return ""
}

func (r *arrivalReader) warnOfGuessedSite(employer, text, code string) {
	if n := r.o.names; n.isGuess(employer, text, code) {
		site, _ := n.ref.Site(code)
		r.warn("Settle has assumed that the workplace “%s” is %s, %s. If that is wrong, add the workplace’s postcode to your list.",
			spreadsheet.Short(text), site.Name, site.Postcode)
	}
}

// siteNamedAsEmployer reads a hospital in the employer's column as the workplace too.
func (r *arrivalReader) siteNamedAsEmployer(employer string) string {
	text, n := r.text("trust_ods"), r.o.names
	if n == nil || text == "" {
		return ""
	}
	code, ok := n.siteOf(employer, text)
	if !ok || n.operatorOf(code) != employer {
		return ""
	}
	// "Royal Surrey" is a trust and one of its hospitals, so the heading decides.
	folded := written.Fold(text)
	isTrustName := strings.Contains(written.Fold(n.ref.OrganisationName(employer)), folded) || strings.Contains(folded, "trust")
	if isTrustName && written.Fold(r.heading("trust_ods")) != "hospital" {
		return ""
	}
	return code
}
