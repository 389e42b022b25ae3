package booking

import (
	"context"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/coming"
)

// readPlan reads how the guests arrive, and how messages reach the other side. It must come before the messages are
// read, so that nothing counts as read without being shown.
func (s *screen) readPlan(ctx context.Context, b *pageData) (err error) {
	if b.plan, err = s.data.Plan(ctx, s.id); err != nil {
		return err
	}
	b.conversation, err = s.data.Conversation(ctx, s.id)
	return err
}

// isPackSent only decides a button's colour, so it is false if the guest's steps cannot be read.
func (s *screen) isPackSent(ctx context.Context, b *pageData) bool {
	if b.State != core.StateConfirmed {
		return false
	}
	journey, err := s.data.Journey(ctx, b.Arrival)
	step := journey.Step(core.StepPack)
	return err == nil && step != nil && step.Answered()
}

// hasPlan reports whether there are travel details and phone numbers to show.
func (s *screen) hasPlan() bool {
	return s.b.plan.State != coming.Over && s.b.plan.State != coming.Cancelled
}

// markRead records that the messages have been seen, when the page is opened. One whose reading cannot be saved
// stays unread.
func (s *screen) markRead() {
	s.desk.Try(bookings.ReadMessages{Booking: s.id}, "", func(command.Receipt) {}, func(error) {})
}

// Closed counts a message that arrived while the page was open as read. Until now, nobody may have been looking.
func (s *screen) Closed() {
	if s.loaded && s.b.conversation.Unread > 0 {
		s.markRead()
	}
}

// phoneToo asks for a phone call only if there is a number.
func (s *screen) phoneToo() string {
	if c := s.b.conversation; c.Phone != "" {
		return "Please also phone " + c.Reader + " on " + c.Phone + " to let them know."
	}
	return "Please also contact the host or lead to let them know."
}
