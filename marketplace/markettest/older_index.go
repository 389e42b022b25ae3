package markettest

import (
	"settle.example/settle/internal/feature/older"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/safetyrows"
)

var _ older.Index = helpIndex{}

func (x helpIndex) Announcements(device marketplace.DeviceID) ([]*marketplace.Entry, error) {
	return x.Listed(marketplace.SafetyKey{List: safetyrows.Updates, About: marketplace.ID(device[:])})
}

func (x helpIndex) HasStatement(kind string) (bool, error) {
	all, err := x.Statements(kind)
	return len(all) > 0, err
}

func (x helpIndex) HasRoomForWomen() (bool, error) {
	for _, r := range x.r.rooms {
		if r.State == marketplace.RoomLive && r.Facts.Features.Has(marketplace.WomenGuests) {
			return true, nil
		}
	}
	return false, nil
}

func (x helpIndex) Covered() (people []marketplace.ID, _ error) {
	for _, r := range x.r.rooms {
		if r.Kept.Covered() {
			people = append(people, r.HostPerson())
		}
	}
	for _, o := range x.r.offers {
		if o.Kept.Covered() {
			people = append(people, o.Facts.Volunteer)
		}
	}
	return people, nil
}

func (x helpIndex) HasCommute() (bool, error) {
	for _, r := range x.r.rooms {
		if len(r.Commutes) > 0 {
			return true, nil
		}
	}
	return false, nil
}

func (x helpIndex) Repriced() (hosts []marketplace.ID, _ error) {
	for _, r := range x.r.rooms {
		for _, b := range r.Bookings {
			if b.Corrected.Repriced {
				hosts = append(hosts, r.HostPerson())
			}
		}
	}
	return hosts, nil
}

func (x helpIndex) CheckMisfiled() (hosts []marketplace.ID, _ error) {
	for _, r := range x.r.rooms {
		for _, b := range r.Bookings {
			if b.Corrected.CheckMisfiled && b.OldestCheck().IsZero() {
				hosts = append(hosts, r.HostPerson())
			}
		}
	}
	return hosts, nil
}
