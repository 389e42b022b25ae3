package db

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/mattn/go-sqlite3"

	"settle.example/settle/internal/written"
)

// Scanner copies the columns of the present row into dest: pointers to integers, bool, string, []byte or byte arrays,
// or nil to leave a column out.
type Scanner func(dest ...any) error

// ErrStop ends an iteration early.
var ErrStop = errors.New("enough rows")

// Conn is a driver connection, used without database/sql. It caches its statements and starts no goroutine per call,
// which saves a third of a command's time.
type Conn struct {
	Cache      any // the caller's data for this connection
	Statements int // how many it has run, apart from scripts

	c      *sqlite3.SQLiteConn
	stmts  map[string]*statement
	args   []driver.NamedValue
	queued map[*Insert][]driver.NamedValue // empty between transactions
}

// statement is a prepared statement. It is busy while its rows are read; a nested use of the same query prepares a
// second one.
type statement struct {
	*sqlite3.SQLiteStmt
	names []string // of its parameters, if they have any
	busy  bool
}

func newConn(dsn string) (*Conn, error) {
	if err := registerWiping(); err != nil {
		return nil, err
	}
	c, err := (&sqlite3.SQLiteDriver{}).Open(dsn)
	if err != nil {
		return nil, err
	}
	own := c.(*sqlite3.SQLiteConn)
	if err := own.RegisterFunc("holds", holds, true); err != nil {
		return nil, errors.Join(err, own.Close())
	}
	return &Conn{c: own, stmts: map[string]*statement{}, queued: map[*Insert][]driver.NamedValue{}}, nil
}

// holds implements the SQL function holds(text, search) with [written.Holds].
func holds(text, search string) bool { return written.Holds(written.Fold(text), search) }

// Close closes the statements and the connection.
func (c *Conn) Close() error {
	var errs []error
	for _, s := range c.stmts {
		errs = append(errs, s.Close())
	}
	return errors.Join(append(errs, c.c.Close())...)
}

// prepare returns the cached statement for a query. It puts a unary plus, a no-op, before each parameter. Otherwise
// SQLite plans many statements again for each bound value, which takes a tenth to a third of a short query's time and
// seldom finds a better plan.
func (c *Conn) prepare(query string) (*statement, error) {
	c.Statements++
	kept, ok := c.stmts[query]
	if ok && !kept.busy {
		return kept, nil
	}
	numbered, names, err := numberParameters(Expand(query))
	if err != nil {
		return nil, fmt.Errorf("prepare %q: %w", query, err)
	}
	s, err := c.c.Prepare(strings.ReplaceAll(numbered, "?", "+?"))
	if err != nil {
		return nil, fmt.Errorf("prepare %q: %w", query, err)
	}
	stmt := &statement{SQLiteStmt: s.(*sqlite3.SQLiteStmt), names: names}
	if !ok {
		c.stmts[query] = stmt
	}
	return stmt, nil
}

// release frees a statement for reuse, or closes it if it is not the cached one.
func (c *Conn) release(query string, s *statement) error {
	s.busy = false
	if c.stmts[query] == s {
		return nil
	}
	return s.Close()
}

// Rollback ends a failed transaction. After an I/O error SQLite may have ended it already.
func (c *Conn) Rollback() {
	clear(c.queued)
	if !c.c.AutoCommit() {
		_ = c.Script("ROLLBACK") // the caller reports the original error
	}
}

// Script executes statements that have no arguments, without caching them.
func (c *Conn) Script(statements string) error {
	_, err := c.c.Exec(statements, nil)
	return err
}

// Exec runs a statement that has no rows.
func (c *Conn) Exec(query string, args []any) error {
	s, err := c.prepare(query)
	if err != nil {
		return err
	}
	if err = c.bind(s, args); err == nil {
		err = s.step(c.args)
	}
	return errors.Join(err, c.release(query, s))
}

// execConverted is Exec for arguments that have been converted already.
func (c *Conn) execConverted(query string, args []driver.NamedValue) error {
	s, err := c.prepare(query)
	if err != nil {
		return err
	}
	return errors.Join(s.step(args), c.release(query, s))
}

// step runs a statement that has no rows. It uses Query, for which the driver binds and steps in one cgo call. Exec
// makes a call per argument, and a catch-up binds half a million.
func (s *statement) step(args []driver.NamedValue) error {
	rows, err := s.QueryContext(context.Background(), args)
	if err != nil {
		return err
	}
	return rows.Close()
}

// Insert runs an INSERT and returns the new row's id.
func (c *Conn) Insert(query string, args []any) (int64, error) {
	s, err := c.prepare(query)
	if err != nil {
		return 0, err
	}
	if err := c.bind(s, args); err != nil {
		return 0, errors.Join(err, c.release(query, s))
	}
	r, err := s.ExecContext(context.Background(), c.args)
	if err := errors.Join(err, c.release(query, s)); err != nil {
		return 0, err
	}
	return r.LastInsertId()
}

// Row scans the row of a query without arguments. Without a row dest stays unchanged.
func (c *Conn) Row(query string, dest ...any) error {
	return c.Each(query, nil, func(scan Scanner) error { return scan(dest...) })
}

// Each calls f for every row. It stops at the first error, and returns it unless it is ErrStop.
func (c *Conn) Each(query string, args []any, f func(scan Scanner) error) (err error) {
	s, err := c.prepare(query)
	if err != nil {
		return err
	}
	if err := c.bind(s, args); err != nil {
		return errors.Join(err, c.release(query, s))
	}
	rows, err := s.QueryContext(context.Background(), c.args)
	if err != nil {
		return errors.Join(err, c.release(query, s))
	}
	s.busy = true
	defer func() { err = errors.Join(err, rows.Close(), c.release(query, s)) }()
	values := make([]driver.Value, len(rows.Columns()))
	scan := func(dest ...any) error { return scanInto(values, dest) }
	for {
		switch err := rows.Next(values); {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return err
		}
		switch err := f(scan); {
		case errors.Is(err, ErrStop):
			return nil
		case err != nil:
			return err
		}
	}
}

func (c *Conn) bind(s *statement, args []any) error {
	args, err := inOrder(s.names, args)
	if err != nil {
		return err
	}
	c.args, err = appendArgs(c.args[:0], args)
	return err
}

// appendArgs converts args for the driver and appends them with consecutive ordinals.
func appendArgs(to []driver.NamedValue, args []any) ([]driver.NamedValue, error) {
	for _, a := range args {
		v, err := Value(a)
		if err != nil {
			return to, err
		}
		to = append(to, driver.NamedValue{Ordinal: len(to) + 1, Value: v})
	}
	return to, nil
}
