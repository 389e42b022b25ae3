package markettest

import "settle.example/settle/marketplace"

// Statements implements marketplace.StatementView.
func (v view) Statements(kind string) (all []marketplace.Statement, _ error) {
	var entries []*marketplace.Entry
	for id, of := range v.r.entries {
		if len(of) > 0 && of[0].Kind == kind && len(v.r.verdicts[id]) == 0 {
			entries = insert(entries, of[0])
		}
	}
	for _, e := range entries {
		text, err := v.Text(e.Ref)
		if err != nil {
			return nil, err
		}
		all = append(all, marketplace.Statement{Entry: e, Text: text[marketplace.FieldDescription]})
	}
	return all, nil
}
