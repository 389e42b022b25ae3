package core

import "slices"

// MemberErased is a statement that a member's details are erased for good. Every computer then erases what it may, also
// what was written without knowing of it. Its sealed part holds traces by which an import leaves the person out.
type MemberErased struct {
	Person ID `cbor:"1,keyasint"`
}

// Kind implements [Fact].
func (MemberErased) Kind() string { return "member.erased" }

// Version implements [Fact].
func (MemberErased) Version() uint { return 1 }

// OwnerOrg is empty, because the statement belongs to the whole system.
func (*MemberErased) OwnerOrg() string { return "" }

// Valid requires a person, but does not check that they are a member.
func (f *MemberErased) Valid(Date) bool { return !f.Person.IsZero() }

// Allows accepts only the member or a coordinator.
func (f *MemberErased) Allows(_ *System, a Actor, _ Date) bool {
	return a.Person == f.Person || a.Roles.Has(RoleCoordinator)
}

// RoomPhotosErased removes photos without an undo. Unlike a RoomPhotoRemoved, a coordinator may write it for any room.
// It is attached to its room.
type RoomPhotosErased struct {
	Room   ID       `cbor:"1,keyasint"`
	Photos []BlobID `cbor:"2,keyasint"`
}

// Record implements [Attached].
func (f *RoomPhotosErased) Record() ID { return f.Room }

// Kind implements [Fact].
func (RoomPhotosErased) Kind() string { return "room.photos_erased" }

// Version implements [Fact].
func (RoomPhotosErased) Version() uint { return 1 }

// MayErasePhotos accepts a coordinator, anyone who may change the room, and the owner of a room without a host.
func (r *Room) MayErasePhotos(sys *System, a Actor, on Date) bool {
	owner := r.Facts.Host.IsZero() && !r.Owner.IsZero() && r.Owner == a.Person
	return owner || a.Roles.Has(RoleCoordinator) || r.MayChange(sys, a, on)
}

func (r *Room) erasePhotos(sys *System, actor Actor, fact *RoomPhotosErased, on Date) (Outcome, string) {
	switch {
	case len(fact.Photos) == 0 || len(fact.Photos) > MaxPhotos+maxRemoved:
		return Void, "invalid"
	case !r.MayErasePhotos(sys, actor, on):
		return Void, "not_allowed"
	}
	named := func(p Photo) bool { return slices.Contains(fact.Photos, p.Blob) }
	r.Photos, r.Removed = slices.DeleteFunc(r.Photos, named), slices.DeleteFunc(r.Removed, named)
	return Applied, ""
}
