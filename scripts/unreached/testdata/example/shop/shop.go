// Package shop has one name of each kind that is reached, and one that is not.
package shop

type Seller interface {
	Sell() string
	Refund()
}

type Stall struct{}

func Open() Seller {
	if _, marked := any(Stall{}).(interface{ Outdoors() }); marked {
		return Stall{}
	}
	return nil
}

func (Stall) Sell() string { return "{{.Price}}" + sign }
func (Stall) Refund()      {}
func (Stall) Outdoors()    {}
func (Stall) Price() int   { return Large }

type Van struct{}

func (Van) Sell() string { return Slogan }

const (
	Small = iota
	Large
)

const sign, Slogan = "Open", "Fresh"

var _ = Van{}

func OnlyTested()    {}
func OnlyOnWindows() {}
