package notice

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// There is news when the terms differ from those that someone last heard. An event gives that news its key and opening words,
// because earlier versions use the same keys. A difference that no event accounts for gets its own notice here.

// kindTerms is such a notice, unless the difference is a landing.
const kindTerms = "terms_changed"

// announcesTerms is the kinds whose events change the terms.
var announcesTerms = []core.TaskKind{kindMoved, kindGuests, kindPayer, kindCorrected, kindChangeMade, kindLeft}

// isFromComparison relies on every other cause being positive.
func isFromComparison(k core.NoticeKey) bool { return k.Cause < 0 }

// movedLanding returns a landing that is not as they heard, and that either one puts in the future. It is zero if there is none.
// Only a driver needs to hear of an airport that was blank.
func (a *Agreement) movedLanding(after core.Instant) Landing {
	for _, is := range a.Terms().Guests {
		for _, was := range a.Heard.Guests {
			isNoLoss := was.At.IsZero() && !a.comesStraight(is)
			if was.Guest != is.Guest || isNoLoss || is.At.IsZero() || core.LandedBy(max(was.At, is.At)) <= after {
				continue
			}
			airportMatters := was.Airport != "" || a.Room.IsZero()
			hasNewAirport := was.Airport != is.Airport && airportMatters
			if was.At != is.At || hasNewAirport {
				return is
			}
		}
	}
	return Landing{}
}

func (a *Agreement) comesStraight(l Landing) bool {
	return !a.Room.IsZero() && a.Stage == Confirmed && l.At.Date() >= a.Dates.From
}

// LacksLanding reports whether a host's last call or email left out a landing, as it does while the guest has another bed first.
func (a *Agreement) LacksLanding() bool {
	told, _ := a.LastTold().Recorded()
	return !a.Room.IsZero() && slices.ContainsFunc(told.Guests, func(l Landing) bool { return l.At.IsZero() })
}

// firstNightDiffers reports whether a lead has kept the dates, or undone that, since the host heard of a late landing.
func (a *Agreement) firstNightDiffers() bool {
	was, is := a.Heard.FirstNight, a.FirstNight
	nowKept := was.Undecided && is.Kept
	noLongerKept := was.Kept && is.Undecided
	return nowKept || noLongerKept
}

// RentDiffers reports whether a host's nights, total or payers are not as they heard.
func (a *Agreement) RentDiffers() bool {
	was, is := a.Heard.Terms, a.Terms()
	if was.Nights.To.IsZero() || is.Nights.To.IsZero() {
		return false
	}
	was.Shares, is.Shares = cmp.Or(was.Expected, was.Shares), cmp.Or(is.Expected, is.Shares)
	payersDiffer := was.Shares != is.Shares && a.heardWhoPays()
	return was.Nights != is.Nights || was.Total != is.Total || payersDiffer
}

// heardWhoPays counts hearing that nobody has recorded it. The host of an imported stay has heard nothing from Settle.
func (a *Agreement) heardWhoPays() bool {
	return a.Heard.Shares != Shares{} || a.Heard.Exact || a.LastTold().At > 0 || a.Delivery != nil
}

// hasFirstPayer reports whether PayerAt is when somebody first recorded who pays.
func (a *Agreement) hasFirstPayer() bool {
	return !a.PayerAt.IsZero() && a.Stay != nil && a.Stay.LackedPayerBefore(a.PayerAt)
}

// knowsFirstPayer reports whether the first payer is no news. An earlier version may have given it without recording the terms.
func (a *Agreement) knowsFirstPayer() bool {
	if !a.hasFirstPayer() || a.Heard.At.IsZero() {
		return false
	}
	if !a.heardWhoPays() {
		return true
	}
	heardOfPayer := a.Heard.Shares != Shares{}
	return heardOfPayer && !a.RentDiffers()
}

func (a *Agreement) guestsDiffer() bool {
	return a.Heard.Exact && !slices.EqualFunc(a.Heard.Guests, a.Terms().Guests, func(x, y Landing) bool { return x.Guest == y.Guest })
}

func (a *Agreement) startDiffers(today core.Date) bool {
	was := a.Heard.Starts
	return !was.IsZero() && !a.Arrives.IsZero() && was != a.Arrives && max(was, a.Arrives) >= today
}

// changesNothing reports whether an event has left a host's terms as they last heard them.
func (a *Agreement) changesNothing(kind core.TaskKind, cause int64) bool {
	isGiven := slices.ContainsFunc(a.Given, func(g Given) bool { return g.Key.Kind == kind && g.Key.Cause == cause })
	if a.Room.IsZero() || a.Heard.At.IsZero() || isGiven {
		return false
	}
	isSure := a.Heard.Exact && a.Delivery == nil // nothing records what someone has read on their own Home
	switch kind {
	case kindMoved:
		heardEach := !slices.ContainsFunc(a.Heard.Guests, func(l Landing) bool { return l.At.IsZero() })
		knowsWhatTheyHeard := isSure || a.Moved > a.Heard.At
		return knowsWhatTheyHeard && heardEach && !a.guestsDiffer() && a.movedLanding(0).At.IsZero()
	case kindGuests, kindPayer, kindCorrected:
		if kind == kindPayer && a.knowsFirstPayer() {
			return true
		}
		return isSure && a.Heard.Shares != Shares{} && a.Stay != nil && !a.RentDiffers() && !a.guestsDiffer()
	}
	return false
}

// difference returns the notice of terms that they have not heard, unless one of the others is about to give them.
func (a *Agreement) difference(others []Notice, now core.Instant) (n Notice, needed bool) {
	isPending := func(n Notice) bool { return slices.Contains(announcesTerms, n.Key.Kind) && !n.isTold() }
	if a.Heard.At.IsZero() || a.LeftEarly || slices.ContainsFunc(others, isPending) {
		return n, false
	}
	n = Notice{arose: a.TermsAt, Key: core.NoticeKey{Kind: kindTerms, Cause: -1 - fingerprint(a.termsText(), uint64(a.LastTold().Clock))}}
	n.beforeUpgrade = a.TermsAt < a.ComparedFrom || a.TermsAt < a.ExpectedFrom && a.Terms().Expected != Shares{}
	showsDeparture := a.Stay != nil && a.Stay.HasLeft() && a.Stay.Nights().To < a.Heard.Nights.To // only a lead may give that news
	switch moved := a.movedLanding(now); {
	case !moved.At.IsZero() && (!a.GuestCame || a.People > 1):
		n.Key.Kind, n.Due = kindMoved, cmp.Or(a.starts(), moved.At)
		n.beforeUpgrade = n.beforeUpgrade || a.TermsAt < a.PromisedFrom && a.LacksLanding()
		if a.GuestCame {
			n.Due = moved.At
		}
	case a.startDiffers(now.Date()), a.guestsDiffer() && a.Dates.To > now.Date():
	case a.RentDiffers() && !showsDeparture:
		if !a.GuestCame && !a.isPast(now) && a.Heard.Nights != a.Terms().Nights {
			n.Due = a.starts()
		}
	case a.firstNightDiffers():
	default:
		return a.lastDifference(now)
	}
	return n, true
}

// lastDifference keeps the notice that they were last given, so that a lead can see it and a bounce can undo it.
func (a *Agreement) lastDifference(now core.Instant) (n Notice, found bool) {
	told := a.LastTold().At
	for _, g := range a.Given {
		if isFromComparison(g.Key) && g.At == told && told > now-NewsDays*day && !g.IsBounce() && !a.hasBounced(g) {
			return Notice{arose: a.TermsAt, Key: g.Key}, true
		}
	}
	return n, false
}

var firstPayer = wording{"Who pays your rent", "We have now recorded who pays the rent for this booking."}

// differenceWords opens a notice of kindTerms. The terms follow it in full.
func (n *Notice) differenceWords() wording {
	if n.Room.IsZero() {
		return wording{"Your colleague's arrival date has changed", "Your colleague’s arrival date is now " + n.Arrives.Long() + "."}
	}
	was, is := n.Heard.Terms, n.Terms()
	w := wording{"Please check the details of your booking", latestDetails}
	switch {
	case !n.RentDiffers(), n.stay().Days().Undecided: // the recorded nights and total are not what will be paid
		return w
	case n.GuestCame && was.Nights.From != is.Nights.From:
		w = wording{"Your total rent has changed", "We have recorded that the rent counts from " + is.Nights.From.Long() + "."}
	case was.Nights != is.Nights:
		w.opening = "The stay is now from " + withNights(is.Nights) + "."
	case was.Total == is.Total && was.Shares == (Shares{}):
		w = firstPayer
	case was.Total == is.Total && n.Heard.OnlyNights:
		w = wording{"Your booking has changed", thanksForAgreeing + " Please check who pays."}
	case was.Total == is.Total:
		w = wording{"Who pays your rent has changed", "The total rent is the same, but who pays it has changed."}
	}
	if was.Total != is.Total {
		w.opening += " The total rent is " + payment.Pounds(is.Total) + ", instead of " + payment.Pounds(was.Total) + "."
	}
	w.opening += " If this is wrong, please tell us."
	return w
}
