package intake

import (
	"context"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// The headings of files that earlier releases exported, and whose cells mean something else in other lists.
var (
	// 0.4.0 had no status, because it left out requests.
	agreedStays = strings.Fields("guest trust_ods profession host host_email host_trust room room_ref outcode " +
		"rental_area rent_includes first_night leaving_date nights rent_week rent_total")
	// 0.1.0 wrote "yes" under pets_in_home if the host had not said.
	firstRooms = strings.Fields("ref title host_org outcode lat lon rental_area rent_week supply beds bathroom max_guests " +
		"min_nights max_nights description house_rules lock wifi kitchen desk washer parking linen step_free pets_in_home rent_includes")
	// So did 0.2.0 and 0.3.0.
	secondRooms = slices.Concat(firstRooms, strings.Fields("address email phone smoking_in_home women_only"))
)

// hasLayout reports whether a table has those headings and no others, in any order.
func (t *Table) hasLayout(headings []string) bool {
	named := slices.DeleteFunc(slices.Clone(t.Header), func(heading string) bool { return heading == "" })
	return len(named) >= len(headings) && layoutKey("", &Table{Header: named}) == layoutKey("", &Table{Header: headings})
}

// ownRecords returns, by line, the records whose IDs are a list's references. Only an export from this system has those.
func ownRecords[T any](
	ctx context.Context, store Store, t *Table, read *Reading, get func(command.View, core.ID) (*T, error),
) (map[int]*T, error) {
	column, hasReferences := read.Mapping["ref"]
	if !hasReferences {
		return nil, nil
	}
	found := map[int]*T{}
	return found, inspect(ctx, store, func(v command.View) error {
		for _, r := range t.Rows {
			cell := strings.TrimSpace(r.Cells[column])
			if len(cell) != 2*len(core.ID{}) {
				continue
			}
			id, _ := core.ParseID(cell) // no record has the zero ID
			record, err := get(v, id)
			if err == nil {
				found[r.Line] = record
			} else if core.CodeOf(err) != core.NotFound {
				return err
			}
		}
		return nil
	})
}

// fingerprint tells apart 2 exports that have the same name.
func (t *Table) fingerprint() string {
	sum := crc32.NewIEEE()
	for _, r := range t.Rows {
		_, _ = fmt.Fprintln(sum, r.Cells) // a hash never fails
	}
	return fmt.Sprint(sum.Sum32())
}

// noLongerOffered leaves out a row of such an export, because it could bring back details that have been erased.
const noLongerOffered = "is no longer offered"

// byID matches a row of such an export.
func (d *arrivalIndex) byID(p *person) (int, bool) {
	i, found := d.ids[p.reference]
	return i, found
}
