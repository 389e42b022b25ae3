package support

import "cmp"

// LowPercent is the highest rounded share that counts as low, on screen and in the board paper's risks.
const LowPercent = 70

// Count is how many of the people who were due some support received it.
type Count struct{ Due, Received int }

// Missed returns how many did not receive it.
func (c Count) Missed() int { return c.Due - c.Received }

// Percent returns the share to the nearest 10%. Somebody must be due.
func (c Count) Percent() int { return (20*c.Received + c.Due) / (2 * c.Due) * 10 }

// Low reports whether the share needs attention.
func (c Count) Low() bool { return c.Due > 0 && c.Percent() <= LowPercent }

// Compare puts the worse count first. Among low shares it goes by how many people missed out, so that 0 of 1 does not
// hide 3 of 24.
func (c Count) Compare(other Count) int {
	switch {
	case c.Low() == other.Low():
		return cmp.Or(other.Missed()-c.Missed(), c.Due-other.Due)
	case c.Low():
		return -1
	}
	return 1
}

// People is a group to count.
type People []*Person

// Where returns those who pass a test.
func (all People) Where(wanted func(*Person) bool) (some People) {
	for _, p := range all {
		if wanted(p) {
			some = append(some, p)
		}
	}
	return some
}

// At returns the people at an organisation. An empty code gives everyone.
func (all People) At(org string) People {
	return all.Where(func(p *Person) bool { return org == "" || p.Org == org })
}

// With returns those for whom a step had an outcome.
func (all People) With(step string, outcome Outcome) People {
	return all.Where(func(p *Person) bool { return p.Outcome(step) == outcome })
}

// Leavers returns those who are recorded as having left their trust.
func (all People) Leavers() People {
	return all.Where(func(p *Person) bool { return !p.Left.IsZero() })
}

// Count counts a step. It is zero if anyone's outcome is [Unknown], because the rest would give a false share.
func (all People) Count(step string) Count {
	if all.With(step, Unknown) != nil {
		return Count{}
	}
	received := len(all.With(step, Received))
	return Count{Due: received + len(all.With(step, Missed)), Received: received}
}
