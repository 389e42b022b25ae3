package arrivals

import (
	"settle.example/settle/app/ui"
	"settle.example/settle/internal/feature/roster"
)

// PlainSource lets a fake answer the store's query from its own rows.
func PlainSource(desk ui.Desk, data Data) roster.Source {
	return plainSource{data, desk.Me(), desk.Now}
}
