// Package imports decides what one row of a list does to the records, and how an import is undone.
//
// Each kind of row has a command: [ImportArrival], [ImportRoom], [ImportOffer], [ImportPerson] and [ImportStay].
// [TakeBack] undoes them, and [Twins] merges the records of a list that 2 computers imported at once.
// Package intake turns a file into these commands, and package export saves files that it can read.
package imports
