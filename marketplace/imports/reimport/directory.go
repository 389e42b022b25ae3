package reimport

import (
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
)

// Item removes the old values from a row about an entry of the directory. staysRemoved reports that someone has removed
// the entry. A row with the entry's ID is an edit of Settle's own export, so it may replace typed words.
func (r *Row) Item(versions []directory.Version, row *directory.Details, current directory.Details, hasID bool) (staysRemoved bool) {
	t := trail{}
	versions = standing(r.m, append([]directory.Version{{}}, versions...), func(v directory.Version) core.Ref { return v.Ref })
	for _, v := range versions[1:] {
		t.add(v.Ref, &v.Details)
		staysRemoved = v.Removed
	}
	if staysRemoved {
		return true
	}
	r.keep(t, row, &current)
	if !hasID {
		row.Description = r.prose(t["Description"], row.Description, current.Description, "description", directory.MaxDescription)
	}
	return false
}
