// Package db opens the store's SQLite file: connections, statements, batch inserts, the write-ahead log (WAL), file
// locks and error messages. It knows no table.
//
// Start with [Open], which returns the [Writer] and the [Pool] of readers.
package db
