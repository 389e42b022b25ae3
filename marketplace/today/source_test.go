package today_test

import (
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/today"
)

// stubs is a source with no rent, no texts for plans and nothing unreadable. Any other lookup panics.
type stubs struct{ today.Source }

func (stubs) DescribePlan(*coming.Plan)                                {}
func (stubs) Introduce(*notice.Agreement)                              {}
func (stubs) OwnHelp(core.ID) coming.Plan                              { return coming.Plan{} }
func (stubs) WhoPays(core.ID) []string                                 { return nil }
func (stubs) TermsAfter(core.ID, *core.BookingChange) payment.Proposal { return payment.Proposal{} }
func (stubs) GuestShare(_, _ core.ID) core.Pence                       { return 0 }
func (stubs) DepositBack(core.ID) string                               { return "" }
func (stubs) RentChanges(string) []payment.Change                      { return nil }
func (stubs) RentMonths(string) payment.Months                         { return nil }
func (stubs) RentEstimate(string) payment.Estimate                     { return payment.Estimate{} }
func (stubs) LacksPayers(string) bool                                  { return false }
func (stubs) WhyNoAddress(core.ID) notice.UnreadableCause              { return 0 }
func (stubs) WhyUnreadable(core.Ref) notice.UnreadableCause            { return 0 }
func (stubs) SharingRoute() (none computer.Route)                      { return none }
