// Package export saves a system's records as CSV files that another system can import.
package export

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/internal/disk"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/query"
)

// Store is what an export reads. Its queries leave out what the user may not see.
type Store interface {
	query.Store
	accesslog.Recorder
	directory.Source
	Journey(ctx context.Context, arrival core.ID) (arrivals.Journey, error)
	KnownArrivals(ctx context.Context) ([]amend.KnownArrival, error)
	WithView(ctx context.Context, read func(command.View) error) error
}

// Options say what to save.
type Options struct {
	All       bool // also stays, hosts, volunteers and every arrival
	Today     core.Date
	Reference *assets.Reference
}

// Saved describes an export.
type Saved struct {
	Rows    map[string]int    // by file name, without .csv
	Notes   []string          // what was left out
	Closing []command.Command // would stop the exported records being booked here too
}

// History counts what only an export of all records has.
func (s Saved) History() string {
	return plural.And([]string{
		plural.Of(s.Rows["stays"], "stay"), plural.Of(s.Rows["past-arrivals"], "past arrival"),
		plural.Of(s.Rows["hosts"], "host"), plural.Of(s.Rows["volunteers"], "volunteer"),
	})
}

type export struct {
	Options
	Saved
	store   Store
	sheets  []*sheet
	members map[core.ID]members.KnownMember
	booked  map[core.ID]bool // the bookings in stays.csv that have not finished, and their rooms and guests
}

// Save writes the files into a new or empty folder. It first records the export in the access log.
func Save(ctx context.Context, store Store, folder string, o Options) (Saved, error) {
	entries, err := os.ReadDir(folder)
	if len(entries) > 0 {
		return Saved{}, core.Errorf(core.Refused, "%s already contains files. Choose a new folder.", folder)
	}
	if err != nil {
		if err := os.Mkdir(folder, 0o700); err != nil {
			return Saved{}, core.Errorf(core.Invalid, "%s", disk.CannotCreateFolder(folder, err))
		}
	}
	x := &export{Options: o, store: store, Saved: Saved{Rows: map[string]int{}}}
	readers := []func(context.Context) error{x.readRooms, x.readArrivals, x.readOffers, x.readDirectory}
	file := accesslog.Records
	if o.All {
		file, readers = accesslog.AllRecords, slices.Insert(readers, 0, x.readMembers, x.readStays)
	}
	for _, read := range readers {
		if err := read(ctx); err != nil {
			return Saved{}, err
		}
	}
	var people []string
	for _, table := range x.sheets {
		people = append(people, table.people...)
	}
	slices.Sort(people)
	if err := accesslog.Of(file, len(slices.Compact(people))).Record(ctx, store); err != nil {
		return Saved{}, err
	}
	for _, table := range x.sheets {
		x.Rows[strings.TrimSuffix(table.name, ".csv")] = len(table.rows) - 1
		if table.write(folder) != nil {
			for _, partial := range x.sheets { // or the next try would refuse this folder
				_ = os.Remove(filepath.Join(folder, partial.name))
			}
			return Saved{}, core.Errorf(core.Unavailable, "The file %s could not be saved. "+
				"Free up some space, or choose another folder.", table.name)
		}
	}
	return x.Saved, nil
}

func pages[T any](read func(limit, offset int) ([]T, error)) (all []T, _ error) {
	const limit = 1000
	for {
		rows, err := read(limit, len(all))
		if all = append(all, rows...); err != nil || len(rows) < limit {
			return all, err
		}
	}
}
