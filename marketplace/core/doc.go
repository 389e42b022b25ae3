// Package core is Settle's domain: rooms, bookings, arrivals, volunteers' offers, the nights provided, and the
// rules that every replica agrees on.
//
// It is pure. It uses the standard library, the reference data, package written and small internal helpers such as fit
// and plural. A user's action is a [command.Command]; deciding it
// yields [Draft] entries or an [Error]. Stored entries fold into aggregates ([FoldSystem], [FoldHome], [FoldRoom],
// [FoldArrival], [FoldOffer]). A fold depends only on the entries and their order, never on the current time, so
// replicas with the same entries have the same aggregates. Values that depend on the time, such as a lapsed deadline or
// the nights slept so far, are derived when they are read.
//
// Storage, sealing, signing and the screens are elsewhere: they implement [command.View] and [query.Queries], or call them.
package core
