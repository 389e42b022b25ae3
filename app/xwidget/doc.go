// Package xwidget holds the widgets and layouts that Fyne lacks or styles differently. It has no domain types. Colours
// and sizes come from package look. DESIGN.md gives the reasons.
//
// # Conventions
//
//   - A widget's exported fields are its state. After changing one, call
//     Refresh. Methods named SetX change and refresh in one go.
//   - Everything runs on Fyne's goroutine. Callbacks are called there too,
//     unless a comment says otherwise; a nil callback is allowed everywhere.
//   - Sizes and widths are Fyne's device-independent pixels.
//   - A date is a [time.Time] at midnight UTC. A range of nights is half-open:
//     it has the night of From and not that of To. Money is integer pence.
//   - All that can be clicked can be reached with Tab and worked with Space,
//     Enter, the arrow keys and Escape. Focus is yellow with a dark bar, once a key has been pressed.
//   - Colours are looked up whenever a widget is refreshed, so that a change
//     of theme shows at once.
//
// # Heights that depend on widths
//
// Fyne asks for a widget's minimum size before it assigns a width, so its containers measure wrapped text wrongly. The
// layouts here call [HeightFor] instead. Use this package's VBox, Row, Columns, Flow, Inset, Frame and Scroll around
// anything that holds a [Text].
package xwidget
