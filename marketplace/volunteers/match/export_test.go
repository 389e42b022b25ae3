package match

import (
	"context"

	"settle.example/settle/marketplace/command"
)

// CountChecks returns how often a proposal checks a volunteer's load.
func CountChecks(v command.View, c Choice) (int, error) {
	p := &pace{ctx: context.Background()}
	_, err := propose(v, c, p)
	return p.checks, err
}
