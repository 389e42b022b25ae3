package replica

import "slices"

// A node does not ask a thousand links in turn for a photo or part that perhaps nobody has. It asks those that
// delivered lately, and some others. The next round asks different others.
const (
	maxRecent = 16
	maxOthers = 32
)

// suppliers chooses the links to ask for photos and parts.
type suppliers struct {
	recent []*link // the latest first
	from   int     // where the others begin among all links
}

// note records that a link has delivered or offered something.
func (s *suppliers) note(l *link) {
	s.forget(l)
	if !l.closed {
		s.recent = slices.Insert(s.recent[:min(len(s.recent), maxRecent-1)], 0, l)
	}
}

func (s *suppliers) forget(l *link) {
	s.recent = slices.DeleteFunc(s.recent, func(other *link) bool { return other == l })
}

// nextRound moves on to other links.
func (s *suppliers) nextRound(links int) { s.from = (s.from + maxOthers) % max(links, 1) }

// among returns the links to ask, the likeliest first. One may come twice.
func (s *suppliers) among(links []*link) []*link {
	if len(links) <= maxRecent+maxOthers {
		return links
	}
	chosen := append(make([]*link, 0, maxRecent+maxOthers), s.recent...)
	for i := range maxOthers {
		chosen = append(chosen, links[(s.from+i)%len(links)])
	}
	return chosen
}
