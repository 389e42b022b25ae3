package sqlite_test

import (
	"testing"
	"time"

	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
)

// stores is a [markettest.Cluster] of real stores.
type stores struct {
	t       *testing.T
	options sqlite.Options
}

func (s *stores) keep(store *sqlite.Store, err error) markettest.Computer {
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(closing(s.t, store))
	return store
}

func (s *stores) Found(now func() time.Time) markettest.Computer {
	s.options.Now = now
	return s.keep(sqlite.Found(s.t.Context(), s.t.TempDir(), founding(now()), s.options))
}

func (s *stores) Join(inviter markettest.Computer, who members.InvitePerson) markettest.Computer {
	i, err := inviter.(*sqlite.Store).Invite(s.t.Context(), who)
	if err != nil {
		s.t.Fatal(err)
	}
	return s.keep(sqlite.Join(s.t.Context(), s.t.TempDir(), i, s.options))
}

func (s *stores) Exchange(a, b markettest.Computer) { even(s.t, a.(*sqlite.Store), b.(*sqlite.Store)) }
