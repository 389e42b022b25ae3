package app

import (
	"settle.example/settle/app/internal/appeal"
	"settle.example/settle/app/internal/asplanned"
	"settle.example/settle/app/internal/bookcall"
	"settle.example/settle/app/internal/callform"
	"settle.example/settle/app/internal/drafts"
	"settle.example/settle/app/internal/guarantees"
	"settle.example/settle/app/internal/optional"
	"settle.example/settle/app/internal/records"
	"settle.example/settle/app/internal/statement"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/callsheet"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/payments"
	"settle.example/settle/app/ui/people"
	"settle.example/settle/internal/feature/caution"
	"settle.example/settle/internal/feature/delivery"
	"settle.example/settle/internal/feature/hostpage"
	"settle.example/settle/internal/feature/phonecall"
	"settle.example/settle/internal/feature/probable"
	"settle.example/settle/internal/feature/rentpaid"
	"settle.example/settle/internal/feature/roomsearch"
	"settle.example/settle/internal/feature/roster"
	"settle.example/settle/internal/feature/shortage"
	"settle.example/settle/internal/feature/support"
	"settle.example/settle/internal/feature/thanks"
	"settle.example/settle/internal/feature/waiting"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/accesslog"
	"settle.example/settle/marketplace/assess"
	"settle.example/settle/marketplace/coming"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/held"
	"settle.example/settle/marketplace/helpcount"
	"settle.example/settle/marketplace/match"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/reply"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/roomoffer"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/travel"
)

// Screens and features look for these interfaces in their data at run time, and leave a part out if one is missing.
// Listing them here turns a changed signature into a build error.
var (
	_ optional.Agenda         = data{}
	_ optional.AreaMismatches = data{}
	_ optional.RoomsOver      = data{}
	_ optional.ClosedNights   = data{}
	_ optional.Bookings       = data{}
	_ optional.FollowUps      = data{}
	_ optional.Guardians      = data{}
	_ optional.Arrival        = data{}
	_ optional.Journey        = data{}
	_ optional.Starters       = data{}
	_ optional.PeopleErased   = data{}
	_ optional.Overview       = data{}

	_ bookcall.Data      = data{}
	_ drafts.Source      = data{}
	_ callsheet.Data     = data{}
	_ listing.HostSource = data{}
	_ roomoffer.Rooms    = data{}
	_ payments.Recorder  = data{}
	_ ui.ContactSource   = data{}
	_ ui.GuestFinder     = data{}
	_ ui.OfferSource     = data{}

	_ accesslog.Recorder        = data{}
	_ assess.LeaverSource       = data{}
	_ asplanned.Source          = data{}
	_ probable.NightsSource     = data{}
	_ report.CaveatSource       = data{}
	_ callform.Source           = data{}
	_ phonecall.Source          = data{}
	_ caution.Source            = data{}
	_ coming.Source             = data{}
	_ delivery.SilenceSource    = data{}
	_ directory.Source          = data{}
	_ guarantees.Source         = data{}
	_ held.Source               = data{}
	_ helpcount.Source          = data{}
	_ marketplace.Queries       = data{}
	_ thanks.Source             = data{}
	_ thanks.RentSource         = data{}
	_ waiting.Source            = data{}
	_ match.Source              = data{}
	_ notice.ConversationSource = data{}
	_ notice.Source             = data{}
	_ pack.LetterSource         = data{}
	_ pack.RoomPageSource       = data{}
	_ pack.SupportSource        = data{}
	_ appeal.Source             = data{}
	_ payment.Source            = data{}
	_ rentpaid.YearSource       = data{}
	_ rentpaid.Source           = data{}
	_ reply.Store               = data{}
	_ report.TaxSource          = data{}
	_ shortage.Source           = data{}
	_ roomsearch.Source         = data{}
	_ roster.Counter            = data{}
	_ roster.Source             = data{}
	_ safety.Source             = data{}
	_ statement.Payments        = data{}
	_ support.Source            = data{}
	_ travel.UntoldSource       = data{}
	_ travel.Source             = data{}

	_ held.MemberSource = (*sqlite.Store)(nil) // for the page This computer
	_ records.Store     = (*sqlite.Store)(nil)
	_ held.MemberSource = peopleData{}
	_ hostpage.Source   = peoplePage{}
	_ optional.Photos   = peoplePage{}
	_ optional.AlwaysOn = peoplePage{}
	_ optional.Listener = peopleData{}
	_ people.SafetyData = peopleData{}
)
