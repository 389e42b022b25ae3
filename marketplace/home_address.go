package marketplace

// GiveAddress gives a home's address anew, and how to come in for its rooms: after a move, or after a lost computer took
// them along. What is empty keeps what stands.
type GiveAddress struct {
	Home             ID
	Rooms            []ID
	Address          string
	Phone, DoorNotes string
}

// Decide implements [Command].
func (c GiveAddress) Decide(v View) ([]Draft, error) {
	all := []Command{ChangeHome{Home: c.Home, Address: c.Address, Was: &HomeRow{}}}
	if contact := (RoomContact{Phone: c.Phone, DoorNotes: c.DoorNotes}).Changed(RoomContact{}); contact != nil {
		for _, id := range c.Rooms {
			all = append(all, ChangeRoom{Room: id, Contact: contact, Was: &RoomDetail{}})
		}
	}
	return Batch{Commands: all}.Decide(v)
}
