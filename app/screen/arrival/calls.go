package arrival

import (
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

// readCalls returns the calls that the user can make to the guest's hosts and volunteers. It leaves out those that must
// wait until it is safe, or go through a coordinator.
func readCalls(ctx context.Context, data Data, d *arrivals.ArrivalDetail) (calls []notice.Notice, _ error) {
	if !d.Mine {
		return nil, nil
	}
	var agreements []core.ID
	for _, b := range d.Bookings {
		if d.Closed || b.State.Open() {
			agreements = append(agreements, b.Booking)
		}
	}
	for _, p := range d.Pairings {
		if d.Closed {
			agreements = append(agreements, p.Pairing)
		}
	}
	for _, id := range agreements {
		all, err := data.Notices(ctx, id)
		if err != nil && !isHidden(err) {
			return nil, err
		}
		for _, n := range notice.CallSheet(all) {
			if n.NeedsCall() && !n.ForCoordinator && !n.LeftEarly && !n.LeftToOthers {
				calls = append(calls, n)
			}
		}
	}
	return calls, nil
}

// hostCall returns the call to the host who is waiting for the guest, or nil.
func (s *screen) hostCall() *notice.Notice {
	for i := range s.calls {
		if s.calls[i].ID == s.firstBooking() {
			return &s.calls[i]
		}
	}
	return nil
}

// callBanners offers the calls that closing the arrival has caused, until they are made.
func (s *screen) callBanners() (banners []fyne.CanvasObject) {
	if !s.detail.Closed {
		return nil
	}
	for _, n := range s.calls {
		call := ui.CompactButton(xwidget.Secondary, n.ContactLabel(), func() { ui.OpenCall(s.desk, n.ID) })
		banners = append(banners, xwidget.NewBanner(xwidget.BannerWarning, "", "Tell "+n.Who()+" that the plans have changed.", call))
	}
	return banners
}
