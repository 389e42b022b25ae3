package sqlite

import (
	"context"
	"strings"

	"settle.example/settle/marketplace/sqlite/db"
)

// params holds the values of a statement's parameters.
type params = db.Named

// A column pairs what a query selects with the variable that it fills, so that a wide row can be checked by eye. The
// functions that take columns also take the rest of the query, from its FROM on.
type column struct {
	selected string
	into     any
}

// eachRow fills the columns' variables, and calls take, for every row.
func eachRow(ctx context.Context, q querier, columns []column, rest string, args []any, take func() error) error {
	selected := make([]string, len(columns))
	into := make([]any, len(columns))
	for i, c := range columns {
		selected[i], into[i] = c.selected, c.into
	}

	query := "SELECT " + strings.Join(selected, ", ") + " " + rest
	return q.each(ctx, query, args, func(scan scanner) error {
		if err := scan(into...); err != nil {
			return err
		}
		return take()
	})
}

// oneRow reads the first row, and reports whether there is one.
func oneRow(ctx context.Context, q querier, columns []column, rest string, args []any) (found bool, err error) {
	err = eachRow(ctx, q, columns, rest, args, func() error {
		found = true
		return errStop
	})
	return found, err
}

// collectRows returns a value for each row.
func collectRows[T any](ctx context.Context, q querier, columnsOf func(*T) []column, rest string, args []any) (all []T, err error) {
	var row T
	err = eachRow(ctx, q, columnsOf(&row), rest, args, func() error {
		all = appendDoubling(all, row)
		return nil
	})
	return all, err
}
