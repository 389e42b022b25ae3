package today_test

import (
	"settle.example/settle/internal/feature/delivery"
	"settle.example/settle/internal/feature/rentpaid"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/coming"
	"settle.example/settle/marketplace/internal/unreadable"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/today"
)

// stubs is a source with no rent, no texts for plans and nothing unreadable. Any other lookup panics.
type stubs struct{ today.Source }

func (stubs) DescribePlan(*coming.Plan)                          {}
func (stubs) Introduce(*notice.Agreement)                        {}
func (stubs) OwnHelp(m.ID) coming.Plan                           { return coming.Plan{} }
func (stubs) WhoPays(m.ID) []string                              { return nil }
func (stubs) TermsAfter(m.ID, *m.BookingChange) payment.Proposal { return payment.Proposal{} }
func (stubs) GuestShare(_, _ m.ID) m.Pence                       { return 0 }
func (stubs) DepositBack(m.ID) string                            { return "" }
func (stubs) RentChanges(string) []payment.Change                { return nil }
func (stubs) RentMonths(string) rentpaid.Months                  { return nil }
func (stubs) RentEstimate(string) rentpaid.Estimate              { return rentpaid.Estimate{} }
func (stubs) LacksPayers(string) bool                            { return false }
func (stubs) WhyNoAddress(m.ID) unreadable.Cause                 { return 0 }
func (stubs) WhyUnreadable(m.Ref) unreadable.Cause               { return 0 }
func (stubs) SharingRoute() (none delivery.Route)                { return none }
