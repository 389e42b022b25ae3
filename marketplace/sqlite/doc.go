// Package sqlite stores the marketplace in one SQLite file. It holds the logs and the projections, and implements the
// queries of the screens. A full computer has every device's log, and a partial one only its owner's records: see OWN_COPY.md.
//
// Each command is one atomic transaction: it is decided, appended to the local log, folded and projected. When
// [Store.Do] succeeds, the result is on disk. Personal fields (B, C and D of [core.Class]) are sealed first, so
// their plaintext never reaches the database, its write-ahead log (WAL) or a backup. Several processes may use
// one folder.
//
// Every error that a user can see is a [core.Error] with a full sentence. DESIGN.md gives the reasons for the design.
//
// Start with do.go, which saves a command, and tx.go. The other files are in families, named by their first word:
//
//   - store: opening, setting up, inviting and joining; settings and subscribers
//   - file: the data file and its folder; migrating, moving and verifying them
//   - log: appending, receiving, photos, waiting entries, forks and reissue
//   - peer: admitting other computers, and what this one knows about them
//   - key: keys, rings, sealing, opening private parts and the recovery file
//   - fold: folding entries into records; the digest and the rebuild
//   - project: writing the rows of folded records
//   - duty: the entries that a computer writes automatically
//   - view: the implementations of [command.View]
//   - index: the implementation of [command.Index] and [query.Shown]
//   - query: reading rows for pages and reports, by subject
//   - erase: erasure and expiry
//   - backup: making and restoring backups
package sqlite
