package pack

import (
	"cmp"
	"context"
	"slices"
	"time"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
)

// Choices apply to every pack of a cohort. See the fields of [Pack].
type Choices struct {
	Language, Phone string
	Large           bool
}

// Cohort is the packs of many people, in the order in which they arrive.
type Cohort struct {
	Members []Member
	Shared  []Missing // see [Missing.Shared]; each once
	Refused []Refusal
}

// Member is one person's pack, with what makes it incomplete: their own details and the out-of-hours number.
type Member struct {
	*Pack
	Gaps []Missing
}

// Refusal says why a pack cannot be made here.
type Refusal struct {
	Arrival core.ID
	Why     string
}

// ReadCohort reads each person's pack once. One that is refused does not stop the others.
func ReadCohort(ctx context.Context, from Source, arrivals []core.ID, choices Choices, now time.Time) (*Cohort, error) {
	c, seen := &Cohort{}, map[core.ID]bool{}
	for _, id := range arrivals {
		if seen[id] {
			continue
		}
		seen[id] = true
		p, err := readWithoutPhotos(ctx, from, id, now)
		if code := core.CodeOf(err); err != nil && (code == core.NotAllowed || code == core.NotFound) {
			c.Refused = append(c.Refused, Refusal{id, core.Sentence(err)})
			continue
		}
		if err != nil {
			return nil, err
		}
		p.Language, p.Phone, p.Large = choices.Language, choices.Phone, choices.Large
		c.add(p)
	}
	slices.SortStableFunc(c.Members, func(a, b Member) int {
		return cmp.Or(cmp.Compare(a.Arrival.At, b.Arrival.At), cmp.Compare(a.Arrival.Name, b.Arrival.Name))
	})
	return c, nil
}

// ReadGaps reads only enough of a pack to tell whether it is complete and up to date, so the result is not for saving.
// phone is [Pack.Phone].
func ReadGaps(ctx context.Context, from Source, arrival core.ID, phone string, now time.Time) (Member, error) {
	p, err := readPlans(ctx, from, arrival, now)
	if err != nil {
		return Member{}, err
	}
	p.Phone = phone
	return p.WithGaps(), nil
}

// WithGaps returns the pack as a [Folder] saves it.
func (p *Pack) WithGaps() Member { return Member{p, p.gaps()} }

func (c *Cohort) add(p *Pack) {
	member := p.WithGaps()
	for _, m := range p.Missing() {
		if m.Shared && !slices.Contains(c.Shared, m) {
			c.Shared = append(c.Shared, m)
		}
	}
	c.Members = append(c.Members, member)
}

// Complete returns the members who have no gaps.
func (c *Cohort) Complete() []Member {
	return slices.DeleteFunc(slices.Clone(c.Members), func(m Member) bool { return len(m.Gaps) > 0 })
}

// WithoutEmail counts the people who have no email address to send their pack to.
func (c *Cohort) WithoutEmail() (n int) {
	for _, m := range c.Members {
		if a := &m.Arrival; a.Email == "" && a.Name != a.Alias { // an alias means that the details cannot be read here
			n++
		}
	}
	return n
}

// EmailWarning says how many people have no email address. It is empty if everyone has one.
func (c *Cohort) EmailWarning() string {
	n := c.WithoutEmail()
	if n == 0 {
		return ""
	}
	return plural.Count(n, "person has", "people have") + " no email address in Settle to send their pack to."
}

// Labels names what is missing, each thing once.
func (m Member) Labels() (all []string) {
	for _, gap := range m.Gaps {
		if !slices.Contains(all, gap.Label) {
			all = append(all, gap.Label)
		}
	}
	return all
}
