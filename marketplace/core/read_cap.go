package core

// For returns the sum for what a rent includes.
func (s Services) For(in Included) (sum Pence) {
	if in&IncludesMeals != 0 {
		sum = s.Meals
	} else if in&IncludesBreakfast != 0 {
		sum = s.Breakfast
	}
	if in&IncludesBills != 0 {
		sum += s.Bills
	}
	return sum
}

// Rent returns the cost of nights at a weekly rent, rounded to the nearest penny.
func Rent(week Pence, nights int) Pence {
	return (2*week*Pence(nights) + 7) / 14
}

// Night returns a seventh of a weekly rent, rounded to the nearest penny.
func (p Pence) Night() Pence { return Rent(p, 1) }
