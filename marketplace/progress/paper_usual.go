package progress

import (
	"context"
	"math"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/report"
)

// Papers whose period nobody chose must be safe to compare. So any 2 cover the same block of quarters, or blocks that do
// not overlap. Records can still arrive between 2 papers about one block, so nights and money are rounded.
const (
	guestsInBlock = 8
	nightsStep    = 20
	moneyStep     = 250_00
)

const usualNote = "Settle chose this period, and rounded nights to the nearest 20 and amounts to the nearest £250. " +
	"This stops 2 papers from revealing one guest’s stay. Rounded figures may not add up to their totals."

const answersHidden = "Guests’ answers are hidden until at least 8 guests have stayed and that quarter has ended. " +
	"Ask in private whether anyone felt unsafe."

func (b *paper) readPeriods(ctx context.Context, wanted PaperPeriod) (periods, error) {
	if wanted != (PaperPeriod{Internal: wanted.Internal}) {
		return b.choosePeriods(ctx, wanted)
	}
	usual := *b.Progress
	usual.coarse = true
	b.Progress = &usual
	return b.usualPeriods(ctx)
}

// usualPeriods returns the latest whole block and the one before it. Until there is a block, it returns all dates.
func (p *Progress) usualPeriods(ctx context.Context) (c periods, err error) {
	ends, err := p.src.FixBlocks(ctx, guestsInBlock)
	if err != nil {
		return c, err
	}
	last := len(ends) - 1
	if last < 0 {
		c, err = p.choosePeriods(ctx, PaperPeriod{SinceStart: true})
		c.hidesAnswers = true
		return c, err
	}
	if c.now, err = p.readBlock(ctx, ends, last); err != nil {
		return c, err
	}
	c.months, c.sinceStart, c.blockEnds = c.now.months(), last == 0, ends
	if last == 0 {
		c.previous, err = p.readPeriod(ctx, monthsBefore(c.now.From, c.months), false)
	} else {
		c.previous, err = p.readBlock(ctx, ends, last-1)
	}
	return c, err
}

// readBlock starts the first block with the quarter of the first landing or night.
func (p *Progress) readBlock(ctx context.Context, ends []core.Date, i int) (period, error) {
	if i > 0 {
		return p.readPeriod(ctx, core.Range{From: ends[i-1], To: ends[i]}, false)
	}
	stayed, err := p.monthsSinceStart(ctx, ends[0])
	if err != nil {
		return period{}, err
	}
	landed, err := p.monthsSinceFirstLanding(ctx, ends[0])
	if err != nil {
		return period{}, err
	}
	quarters := (max(stayed, landed) + monthsInQuarter - 1) / monthsInQuarter
	return p.readPeriod(ctx, monthsBefore(ends[0], quarters*monthsInQuarter), true)
}

// roundNights never turns some nights into none.
func (p *Progress) roundNights(nights int) int {
	if !p.coarse || nights <= 0 {
		return nights
	}
	return max(nightsStep, (nights+nightsStep/2)/nightsStep*nightsStep)
}

func (p *Progress) roundAmount(amount report.Cell) report.Cell {
	pence, shown := amount.Number()
	if !p.coarse || !shown {
		return amount
	}
	return report.Estimate(int64(math.Round(float64(pence)/moneyStep)) * moneyStep)
}

// about marks a number of nights that has been rounded.
func (p *Progress) about(nights report.Cell) string {
	if p.coarse && isPositive(nights) {
		return "about " + nights.String()
	}
	return nights.String()
}
