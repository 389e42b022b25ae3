package xwidget

// Named tells screen readers the question of an input that has no [Field] to show it, such as a filter.
func Named[I Input](question string, input I) I {
	ask(input, func() string { return question })
	return input
}

// ask gives an input its question.
func ask(input Input, question func() string) {
	type asker interface{ ask(func() string) }
	if a, ok := input.(asker); ok {
		a.ask(question)
	} else if a, ok := input.FocusTarget().(asker); ok {
		a.ask(question)
	}
}

func (c *control) ask(question func() string) { c.question = question }
func (e *entry) ask(question func() string)   { e.question, e.label = question, question }

func (f *TextField) ask(question func() string) {
	f.entry.ask(question)
	if b, ok := f.trailing.(*Button); ok {
		b.ask(question)
	}
}

func (f *DateRangeField) ask(question func() string) {
	f.Arrive.ask(func() string { return question() + ", " + arrivalDate })
	f.Leave.ask(func() string { return question() + ", " + leavingDate })
}

// withQuestion puts the control's question, if it has one, before its answer or action.
func (c *control) withQuestion(answer string) string {
	if c.question == nil {
		return answer
	}
	return c.question() + ": " + answer
}
