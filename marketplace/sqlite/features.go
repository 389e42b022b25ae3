package sqlite

import (
	"settle.example/settle/internal/feature/caution"
	"settle.example/settle/internal/feature/diary"
	recordhistory "settle.example/settle/internal/feature/history"
	"settle.example/settle/internal/feature/lookup"
	"settle.example/settle/internal/feature/probable"
	"settle.example/settle/internal/feature/waiting"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/accesslog"
	"settle.example/settle/marketplace/coming"
	"settle.example/settle/marketplace/internal/accessrows"
	"settle.example/settle/marketplace/internal/keptaway"
	"settle.example/settle/marketplace/internal/leaverrows"
	"settle.example/settle/marketplace/internal/moverows"
	"settle.example/settle/marketplace/internal/safetyrows"
	"settle.example/settle/marketplace/internal/storeparts"
	"settle.example/settle/marketplace/internal/taskrows"
	"settle.example/settle/marketplace/internal/unreadable"
	"settle.example/settle/marketplace/match"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

// Rules look for these interfaces at run time, and skip what they cannot find. Listing them here turns a changed method
// into a build error.
var (
	_ wholeIndex = helpIndex{}

	_ marketplace.MessageView                                  = (*view)(nil)
	_ marketplace.PastView                                     = (*view)(nil)
	_ marketplace.StatementView                                = (*view)(nil)
	_ storeparts.Indexed[marketplace.HelpIndex]                = (*view)(nil)
	_ storeparts.Refusals[marketplace.View, marketplace.Draft] = (*view)(nil)

	_ caution.RentView                          = trialView{}
	_ marketplace.StatementView                 = trialView{}
	_ marketplace.View                          = trialView{}
	_ storeparts.Indexed[marketplace.HelpIndex] = trialView{}
	_ storeparts.Preview[marketplace.PastView]  = trialView{}

	_ taskrows.Introducer = (*taskSource)(nil)
	_ taskrows.Months     = (*taskSource)(nil)
	_ taskrows.Route      = (*taskSource)(nil)
	_ taskrows.Unreadable = (*taskSource)(nil)
	_ today.BooksSource   = (*taskSource)(nil)
	_ today.PlanSource    = (*taskSource)(nil)
	_ today.Source        = (*taskSource)(nil)

	_ accesslog.Source            = (*Store)(nil)
	_ coming.Source               = (*Store)(nil)
	_ marketplace.ReferenceSource = (*Store)(nil)
	_ match.Source                = (*Store)(nil)
	_ notice.ConversationSource   = (*Store)(nil)
	_ notice.Source               = (*Store)(nil)
	_ payment.BooksSource         = (*Store)(nil)
	_ payment.HostSource          = (*Store)(nil)
	_ probable.Source             = (*Store)(nil)
	_ safety.Source               = (*Store)(nil)
)

// wholeIndex is all that rules ask of [marketplace.HelpIndexOf]. A test fails if the index has a method that is not here.
type wholeIndex interface {
	accessrows.Index
	caution.Index
	diary.Index
	keptaway.Index
	leaverrows.Index
	lookup.Index
	waiting.Index
	marketplace.HelpIndex
	marketplace.MemberIndex
	marketplace.MergeIndex
	marketplace.MessageIndex
	marketplace.PeopleIndex
	marketplace.SafeguardIndex
	marketplace.SealedIndex
	moverows.Index
	recordhistory.Index
	safetyrows.Ahead
	safetyrows.Index
	safetyrows.Lodgings
	safetyrows.Snapshot
	storeparts.Absences[marketplace.Room, marketplace.Date]
	storeparts.Beds[marketplace.ID, marketplace.PlannedBed]
	storeparts.Departures[marketplace.Room, marketplace.UntoldNights]
	storeparts.Doubts[marketplace.ID, marketplace.Range]
	storeparts.Keepers[marketplace.DeviceID, marketplace.KeeperRow]
	storeparts.Links[marketplace.ID, marketplace.Entry]
	storeparts.Names[marketplace.Booking]
	storeparts.Erasures[marketplace.Ref]
	storeparts.Rent[marketplace.ID, marketplace.Date]
	storeparts.Rooms[marketplace.ID]
	storeparts.Homes[marketplace.ID]
	unreadable.Index
}
