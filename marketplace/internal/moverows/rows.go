// Package moverows is what an import reads from a store about arrivals at other organisations. It is internal so that it
// can change freely.
package moverows

import "settle.example/settle/marketplace"

// Index finds arrivals by their unsealed facts. A [marketplace.HelpIndex] may implement it.
type Index interface {
	// Moved returns the arrivals that have changed organisation, or are about to.
	Moved() ([]marketplace.ID, error)
	// LandingElsewhere returns the open arrivals who land at one of some instants, and for whom the actor does not act.
	LandingElsewhere([]marketplace.Instant) ([]Landing, error)
}

// Landing is an arrival without anything that is sealed.
type Landing struct {
	Org, Group, Airport string
	At                  marketplace.Instant
	Import              [16]byte
}
