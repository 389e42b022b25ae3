package callsheet

import (
	"context"
	"slices"
	"time"

	"settle.example/settle/app/savefile"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/pack"
)

// checkPacks finds out whether there are packs to create. It runs after the list is shown, because packs are slow to read.
func (s *screen) checkPacks() {
	guests, now := s.expected(s.shownItems()), s.desk.Now()
	ui.Load(s.desk.Work(), &s.latestPacks, func(ctx context.Context) (bool, error) {
		return pack.AnyToSend(ctx, s.data, guests, now)
	}, func(due bool, err error) {
		if due = due || err != nil; due != s.packsDue && !s.closed { // the packs page reports the error
			s.packsDue = due
			s.showNextStep(s.shownItems())
			s.showPane()
			s.page.Refresh()
		}
	})
}

// lastToConfirm returns the guests for whom nothing is left but confirmations that are among the emails.
func lastToConfirm(items []*item, emails []notice.Draft, now core.Instant) (guests []core.ID) {
	drafted, unsettled := map[core.ID]bool{}, map[core.ID]bool{}
	for _, given := range savefile.RecordDraftsSent(emails) {
		drafted[given.Key.About] = true
	}
	for _, it := range items {
		confirms := it.needsCall() && it.notice.Stage == notice.Confirmed && !it.isUnanswered()
		switch {
		case confirms && drafted[it.id]:
			if !slices.Contains(guests, it.arrival) {
				guests = append(guests, it.arrival)
			}
		case confirms && !it.notice.IsUntold(now): // they know who is coming, and only need a phone number
		case it.status <= standing.RequestUnsaved:
			unsettled[it.arrival] = true
		}
	}
	return slices.DeleteFunc(guests, func(guest core.ID) bool { return unsettled[guest] })
}

// readyPacks returns the complete first packs of guests who are still to arrive. Any other pack needs a look on its own page.
func (s *screen) readyPacks(ctx context.Context, guests []core.ID, phone string, now time.Time) ([]pack.Member, error) {
	cohort, err := pack.ReadCohort(ctx, s.data, guests, pack.Choices{Language: command.English, Phone: phone}, now)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(cohort.Complete(), func(m pack.Member) bool {
		sent, _ := m.Sent()
		step := m.Journey.Step(core.StepPack)
		isWanted := sent.IsZero() && step != nil && step.Status != arrivals.StatusNotNeeded
		return !isWanted || m.Arrival.Email == "" || m.Arrival.At.Date() < core.DateOf(now)
	}), nil
}

func (s *screen) checkReadyPacks() {
	items, phone, now := s.shownItems(), s.desk.Setting(ui.SettingPhone), s.desk.Now()
	at := core.InstantOf(now)
	guests := lastToConfirm(items, notice.Drafts(callsIn(items), at), at)
	read := func(ctx context.Context) ([]pack.Member, error) { return s.readyPacks(ctx, guests, phone, now) }
	ui.Load(s.desk.Work(), &s.latestReady, read, func(ready []pack.Member, _ error) { // the packs page reports the error
		if guests := arrivalsOf(ready); !slices.Equal(guests, s.packReady) && !s.closed {
			s.packReady = guests
			s.showEmails()
			s.page.Refresh()
		}
	})
}

func arrivalsOf(packs []pack.Member) (guests []core.ID) {
	for _, p := range packs {
		guests = append(guests, p.Arrival.Arrival)
	}
	return guests
}

// packsWith returns the guests whose packs are saved with the emails.
func (s *screen) packsWith(emails []notice.Draft) []core.ID {
	guests := lastToConfirm(s.shownItems(), emails, core.InstantOf(s.desk.Now()))
	return slices.DeleteFunc(guests, func(guest core.ID) bool { return !slices.Contains(s.packReady, guest) })
}
