package sqlite

import (
	"crypto/sha256"
	"embed"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
)

// migrations build the log's tables and this computer's local ones. A released migration never changes. Missing numbers
// below firstWithSchema are taken: older files list them for their projections.
//
//go:embed migrations/*.sql
var migrations embed.FS

const firstWithSchema = 28

//go:embed schema.sql
var schema string

// projections names the tables of the schema. schemaHash ignores its comments and spacing.
var projections, schemaHash = func() (tables []string, hash string) {
	var words []string
	for line := range strings.Lines(schema) {
		code, _, _ := strings.Cut(line, "--")
		words = append(words, strings.Fields(code)...)
		if strings.HasPrefix(code, "CREATE TABLE ") {
			tables = append(tables, strings.Fields(code)[2])
		}
	}
	return tables, fmt.Sprintf("%x", sha256.Sum256([]byte(strings.Join(words, " "))))
}()

// applicationID marks the file as Settle's: "SETL" (see PRAGMA application_id).
const applicationID = 0x5345544c

// migrate updates the file's tables in one transaction. It refuses a file that a newer Settle wrote.
func migrate(c *db.Conn) error {
	if _, current, err := dueMigrations(c); err != nil || current {
		return err
	}
	if err := c.Script("BEGIN IMMEDIATE"); err != nil {
		return err
	}
	defer c.Rollback()
	due, current, err := dueMigrations(c) // another process may have migrated meanwhile
	if err != nil || current {
		return err
	}
	if err := c.Script(fmt.Sprintf(`PRAGMA application_id = %d; CREATE TABLE IF NOT EXISTS migration (number INTEGER PRIMARY KEY, name TEXT NOT NULL) STRICT`, applicationID)); err != nil {
		return err
	}
	for _, number := range slices.Sorted(maps.Keys(due)) {
		script, err := migrations.ReadFile("migrations/" + due[number])
		if err == nil {
			err = c.Script(string(script))
		}
		if err == nil {
			err = c.Exec(`INSERT INTO migration (number, name) VALUES (?, ?)`, []any{number, strings.TrimSuffix(due[number], ".sql")})
		}
		if err != nil {
			return fmt.Errorf("migration %s: %w", due[number], err)
		}
	}
	if err := resetProjections(c); err != nil {
		return err
	}
	return c.Script("COMMIT")
}

// dueMigrations returns the files of the migrations that the data file lacks, by number. current is true if it lacks
// none and has this schema.
func dueMigrations(c *db.Conn) (due map[int]string, current bool, err error) {
	files, err := migrations.ReadDir("migrations")
	if err != nil {
		return nil, false, err
	}
	due = map[int]string{}
	for _, f := range files {
		digits, _, _ := strings.Cut(f.Name(), "_")
		number, err := strconv.Atoi(digits)
		if err != nil || due[number] != "" {
			return nil, false, fmt.Errorf("the name of migration %s must start with a unique number", f.Name())
		}
		due[number] = f.Name()
	}
	last, err := schemaOf(c)
	if err != nil || last == 0 {
		return due, false, err
	}
	err = c.Each("SELECT number FROM migration", nil, func(scan scanner) error {
		var number int
		err := scan(&number)
		if due[number] == "" && number > firstWithSchema {
			return errNewer()
		}
		delete(due, number)
		return err
	})
	if err != nil || len(due) > 0 {
		return due, false, err
	}
	var hash string
	var madeBy int
	if err = c.Row("SELECT hash, rules FROM projection", &hash, &madeBy); hash != schemaHash && madeBy > rules {
		err = errNewer()
	}
	return nil, hash == schemaHash, err
}

// resetProjections replaces the projections by empty tables, and marks the file for a rebuild.
func resetProjections(c *db.Conn) error {
	var old string
	if err := c.Row("SELECT tables FROM projection", &old); err != nil {
		return err
	}
	if err := noteAccessUpgrade(c, strings.Fields(old)); err != nil {
		return err
	}
	for table := range strings.FieldsSeq(old) {
		if err := c.Script(`DROP TABLE IF EXISTS "` + strings.ReplaceAll(table, `"`, `""`) + `"`); err != nil {
			return err
		}
	}
	if err := c.Script(db.Expand(schema) + "UPDATE meta SET rules = 0"); err != nil {
		return err
	}
	return c.Exec("UPDATE projection SET hash = ?, rules = ?, tables = ?", []any{schemaHash, rules, strings.Join(projections, " ")})
}

// schemaOf returns the number of the file's last migration, or 0 if it is empty. It refuses another program's database.
func schemaOf(c *db.Conn) (int, error) {
	var id, tables, last int
	for query, dest := range map[string]*int{"PRAGMA application_id": &id, "SELECT count(*) FROM sqlite_schema": &tables} {
		if err := c.Row(query, dest); err != nil {
			return 0, err
		}
	}
	switch {
	case id == 0 && tables == 0:
		return 0, nil
	case id != applicationID:
		return 0, core.Errorf(core.Damaged, "The file settle.db in this folder was not created by Settle. "+
			"Choose another folder, or restore a backup with settlectl restore.")
	}
	err := c.Row("SELECT coalesce(max(number), 0) FROM migration", &last)
	return last, err
}

func errNewer() error {
	e := core.Errorf(core.Unavailable, "This data was saved by a newer version of Settle. "+
		"Nothing was changed. Install the newer version and try again.")
	e.Err = ErrNewer
	return e
}
