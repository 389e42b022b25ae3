// Package xwidget holds the widgets and layouts that Fyne lacks or styles differently. It has no domain types. Colours
// and sizes come from package look. DESIGN.md gives the reasons.
//
// # Families
//
// The first word of a file's name is its family. The widgets are:
//
//   - button: buttons, links and the More menu
//   - chart: bar and line charts, meters, tiles of figures and the map
//   - choice: tick boxes, radio buttons, chips, tabs, [Select] and [Lookup]
//   - date: days, and the fields and picker for dates and times
//   - field, form: a labelled input, and the [Form] that saves several
//   - grid, list: the table and the list of rich rows, with their filters
//   - nav, palette: the menu at the left, and the search for commands
//   - occupancy, timeline: nights by month, and stays by week
//   - overlay, toast: dialogs, sheets, popovers and passing messages
//   - page: a page with its header and help
//   - photo: loading and showing photos
//   - status: banners, tags, progress and empty pages
//   - text: paragraphs, headings, icons, amounts and copying
//
// They are built on:
//
//   - control: the focus, keys and clicks
//   - describe: what screen readers are told
//   - draw: renderers, shapes and themes
//   - enter: getting onto Fyne's goroutine
//   - layout, scroll: measuring, placing and scrolling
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
