// Package sqlite stores the marketplace in one SQLite file. It holds every device's log and the projections, and
// implements the queries of the screens.
//
// Each command is one atomic transaction: it is decided, appended to the local log, folded and projected. When
// [Store.Do] succeeds, the result is on disk. Personal fields (B, C and D of [core.Class]) are sealed first, so
// their plaintext never reaches the database, its write-ahead log (WAL) or a backup. Several processes may use
// one folder.
//
// Dates, instants and money use the types of package marketplace. Every error that a user can see is a
// *marketplace.Error with a full sentence. DESIGN.md gives the reasons for the design.
package sqlite
