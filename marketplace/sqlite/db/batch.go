package db

import (
	"strings"
)

// BatchSize is the number of rows in a batched statement. A statement costs about as much as a row.
const BatchSize = 32

// Insert holds the INSERT statements for one table and list of columns.
type Insert struct {
	one, many string // for one row and for BatchSize
	width     int
}

// NewInsert builds the statements for these columns.
func NewInsert(table string, columns ...string) *Insert {
	// OR FAIL: a failed statement is followed by ROLLBACK, so SQLite needs no statement journal. If it keeps one anyway,
	// for other kinds of failure, PRAGMA temp_store keeps that in memory.
	head := "INSERT OR FAIL INTO " + table + " (" + strings.Join(columns, ", ") + ") VALUES "
	row := "(" + strings.Repeat("?, ", len(columns)-1) + "?)"
	return &Insert{one: head + row, many: head + strings.Repeat(row+", ", BatchSize-1) + row, width: len(columns)}
}

// Queue adds a row to a batch. Queries may not find it before FlushRows.
func (c *Conn) Queue(in *Insert, row []any) error {
	rows, err := appendArgs(c.queued[in], row)
	if err != nil {
		return err
	}
	if len(rows) == BatchSize*in.width {
		err = c.execConverted(in.many, rows)
		clear(rows) // release the values
		rows = rows[:0]
	}
	c.queued[in] = rows
	return err
}

// FlushRows inserts the queued rows one by one, so that each table needs only two prepared statements.
func (c *Conn) FlushRows() error {
	for in, rows := range c.queued {
		for ; len(rows) > 0; rows = rows[in.width:] {
			one := rows[:in.width]
			for i := range one {
				one[i].Ordinal = i + 1
			}
			if err := c.execConverted(in.one, one); err != nil {
				return err
			}
		}
		clear(c.queued[in])
		c.queued[in] = c.queued[in][:0]
	}
	return nil
}
