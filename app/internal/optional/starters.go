package optional

import (
	"context"

	"settle.example/settle/marketplace"
)

// Starters gives the leads, managers and first working days of arrivals.
type Starters interface {
	Starters(ctx context.Context, arrivals []marketplace.ID) (map[marketplace.ID]marketplace.Starter, error)
	ArrivalLeads(ctx context.Context, org string) (map[marketplace.ID]string, error)
}
