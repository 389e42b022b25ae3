package people

import "settle.example/settle/app/xwidget"

const maxPostcode = 10

func textField(text string, maxLength int) *xwidget.TextField {
	input := xwidget.NewTextField("")
	input.MaxLength = maxLength
	input.SetText(text)
	return input
}
