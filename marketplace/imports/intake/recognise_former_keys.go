package intake

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// Earlier versions read a number as the workbook stores it, so room 1 from Google Sheets was imported as "1.0". Those
// records keep their import keys, and a row finds them by its former spellings.

// formerTexts returns what earlier versions may have read as the row's value for a key.
func (r *reader) formerTexts(key, text string) []string {
	cell := r.markup(key)
	all := spreadsheet.FormerSpellings(text, cell.IsNumber)
	if cell.Former != "" && text != "" {
		return append([]string{cell.Former}, all...)
	}
	return all
}

// keyFrom returns the import key that is made of a field's text, and notes the keys of its former spellings.
func (r *reader) keyFrom(field, text string, key func(text string) [16]byte) [16]byte {
	r.formerKeys = nil
	for _, former := range r.formerTexts(field, text) {
		r.formerKeys = append(r.formerKeys, key(former))
	}
	return key(text)
}

// referenceKey returns the import key of the row's reference.
func (r *reader) referenceKey(of core.AggregateKind, source, org, ref string) [16]byte {
	key := r.keyFrom("ref", ref, func(ref string) [16]byte { return importKey(of, source, org, ref) })
	r.addOldTrustKey(of, source, ref)
	return key
}

// useFormerKeys gives a row a former key if only that one has a record. taken has the lines that use each key.
func useFormerKeys(ctx context.Context, store Store, rows []row, taken map[[16]byte]int) error {
	for batch := range slices.Chunk(rows, batchRows) {
		if !slices.ContainsFunc(batch, func(r row) bool { return len(r.formerKeys) > 0 }) {
			continue
		}
		_, err := store.Do(ctx, inspection(func(v command.View) error {
			for i := range batch {
				if err := batch[i].useFormerKey(v, taken); err != nil {
					return err
				}
			}
			return nil
		}))
		if ctx.Err() != nil {
			return stopped(ctx.Err())
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (r *row) useFormerKey(v command.View, taken map[[16]byte]int) error {
	for _, former := range r.formerKeys {
		id, err := v.Imported(former)
		if err != nil {
			return err
		}
		if id.IsZero() || taken[former] != 0 {
			continue
		}
		if current, err := v.Imported(r.key); err != nil || !current.IsZero() {
			return err
		}
		taken[former], r.command = r.source.Line, withImportKey(r.command, former)
		break
	}
	return nil
}

func withImportKey(command command.Command, key [16]byte) command.Command {
	switch c := command.(type) {
	case imports.ImportRoom:
		c.Facts.Import = key
		return c
	case imports.ImportArrival:
		c.Facts.Import = key
		return c
	case imports.ImportOffer:
		c.Facts.Import = key
		return c
	}
	return command
}
