package replication

import (
	"cmp"
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"time"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// Joining is what this machine knows of a system until it is admitted.
type Joining struct {
	System    string    `json:"system,omitzero"` // its name, where the invitation had it
	Person    string    `json:"person,omitzero"`
	Sender    string    `json:"sender,omitzero"`
	Until     time.Time `json:"until,omitzero"`
	Rehearsal bool      `json:"rehearsal,omitzero"`
	Addresses []string  `json:"addresses,omitzero"` // where it can be reached

	// Readers are whom a first bundle is encrypted to. There are none where the invitation was a code.
	Readers []identity.Recipient `json:"-"`
	// opening opens what was encrypted to whoever holds the invitation; zero once it cannot be read back.
	opening identity.Key
}

// joiningSetting is the local setting that stores a Joining. After admission only the key for a first bundle remains.
const joiningSetting = "replication.joining"

// storedJoining is a Joining on disk. The key for a first bundle is sealed to the device's key.
type storedJoining struct {
	Joining
	Inviter    string   `json:"inviter,omitzero"`
	Colleagues []string `json:"colleagues,omitzero"`
	Public     string   `json:"public,omitzero"`
	Opening    string   `json:"opening,omitzero"`
}

// Join makes a store for the system that the invitation is for, and notes where it can be reached. Start, or Session,
// then connects it; until the system's entries are here no command is allowed. It fails as sqlite.Join does.
func Join(ctx context.Context, dir string, i Invitation, o sqlite.Options) (*sqlite.Store, error) {
	now := time.Now()
	if o.Now != nil {
		now = o.Now()
	}
	// A practice system's time is only known here, and with records no other computer is asked.
	if i.HasRecords() && !i.Until.IsZero() && now.After(i.Until) {
		return nil, expired(i.Until, now)
	}
	store, err := sqlite.Join(ctx, dir, i.Invitation, o)
	if errors.Is(err, core.ErrRefused) {
		return joinAgain(ctx, dir, i, o, err)
	}
	if err != nil {
		return nil, err
	}
	if err = saveJoining(ctx, store, i); err == nil {
		err = i.importRecords(ctx, store)
	}
	if err != nil {
		return nil, errors.Join(err, store.Close())
	}
	return store, nil
}

// joinAgain uses an invitation in a folder whose system has removed this computer. It returns refused if the computer
// is still a member, and advice if the folder holds another system.
func joinAgain(ctx context.Context, dir string, i Invitation, o sqlite.Options, refused error) (*sqlite.Store, error) {
	store, err := sqlite.Open(ctx, dir, o)
	if errors.Is(err, core.ErrLocked) {
		return nil, err
	}
	if err != nil {
		return nil, refused
	}
	if err := JoinAgain(ctx, store, i); err != nil {
		if errors.Is(err, errMember) {
			err = refused
		}
		return nil, errors.Join(err, store.Close())
	}
	return store, nil
}

var errMember = errors.New("this computer does not need this invitation")

// JoinAgain uses an invitation in an open store whose device is no longer a member.
func JoinAgain(ctx context.Context, store *sqlite.Store, i Invitation) error {
	system, _, err := store.Identity(ctx)
	if err != nil {
		return err
	}
	if system != i.System {
		me, _ := store.Me(ctx)
		other := "a different system"
		if i.Name != "" {
			other += ", " + i.Name
		}
		return core.Errorf(core.Refused, "You are already a member of %s. This invitation is for %s. "+
			"To move your rooms, arrivals and offers, first save them using settlectl export. "+
			"Then join the new system using a different data folder, and import them there.",
			cmp.Or(me.System, "a system"), other)
	}
	_, joining, err := WaitsToJoin(ctx, store)
	if err != nil {
		return err
	}
	used, err := store.Used(ctx, i.Invitation)
	if err != nil {
		return err
	}
	switch out, err := needsInvitation(ctx, store, i); {
	case err != nil:
		return err
	case !out && joining && used && i.HasRecords(): // the first copy may have been damaged
		return i.importRecords(ctx, store)
	case !out && joining:
		return wrong(errMember, "This computer is already joining with an invitation. To use a different one, select "+
			"“Stop joining” and start again. With settlectl, use a new data folder.")
	case !out:
		return wrong(errMember, "You do not need to use this invitation. This computer has already joined, or has used the "+
			"invitation before. Nothing has been changed.")
	}
	if err := store.JoinAgain(ctx, i.Invitation); err != nil {
		return err
	}
	if err := saveJoining(ctx, store, i); err != nil {
		return err
	}
	return i.importRecords(ctx, store)
}

// needsInvitation reports whether this computer is no member, by its log or a peer's refusal, and has not used the
// invitation yet.
func needsInvitation(ctx context.Context, store *sqlite.Store, i Invitation) (bool, error) {
	now, err := CurrentStatus(ctx, store)
	if err != nil {
		return false, err
	}
	admission, err := store.Admission(ctx, now.Device)
	if err != nil {
		return false, err
	}
	used, err := store.Used(ctx, i.Invitation)
	if err != nil || used {
		return false, err
	}
	if admission.IsMember() {
		if cutOff, err := isCutOffFromInviter(ctx, store, i); err != nil || cutOff {
			return cutOff, err
		}
	}
	wentWrong, err := store.NeedsInvitation(ctx)
	refused := now.Trouble == TroubleRevoked || now.Trouble == TroubleStranger || now.Trouble == TroubleUsed ||
		now.KeyReused()
	return wentWrong || refused || admission == sqlite.AdmissionRevoked || admission == sqlite.AdmissionUnknown && now.Own > 1, err
}

// saveJoining stores the addresses and whatever else is needed until admission.
func saveJoining(ctx context.Context, store *sqlite.Store, i Invitation) error {
	_, self, err := store.Identity(ctx)
	if err != nil {
		return err
	}
	k := storedJoining{Joining: Joining{System: i.Name, Person: i.Person, Sender: i.Sender, Until: i.Until, Rehearsal: i.Rehearsal}}
	if i.Recipient != (identity.Recipient{}) {
		k.Inviter, k.Colleagues = hex.EncodeToString(i.Recipient[:]), i.colleagues()
	}
	opening, err := i.OneUse.Opening()
	if err != nil {
		return err
	}
	sealed, err := identity.SealRingKey(opening, []identity.Recipient{self.Recipient()})
	if err != nil {
		return err
	}
	public := opening.Recipient()
	k.Public, k.Opening = hex.EncodeToString(public[:]), hex.EncodeToString(sealed)
	addresses := make([]sqlite.Address, len(i.Addresses))
	for n, a := range i.Addresses {
		addresses[n] = sqlite.Address{Device: a.Device, Address: a.HostPort}
		k.Addresses = append(k.Addresses, a.HostPort)
	}
	known, err := store.Addresses(ctx)
	if err != nil {
		return err
	}
	if err := store.SaveAddresses(ctx, append(known, addresses...)); err != nil {
		return err
	}
	if err := i.askForFolder(ctx, store); err != nil {
		return err
	}
	text, err := json.Marshal(k)
	if err != nil {
		return err
	}
	return store.SetSetting(ctx, joiningSetting, string(text))
}

// WaitsToJoin reports whether this device is waiting for admission, and returns what it knows of the system.
func WaitsToJoin(ctx context.Context, store *sqlite.Store) (Joining, bool, error) {
	self := oplog.DeviceID(store.Device())
	if self.IsZero() {
		return Joining{}, false, nil
	}
	admission, err := store.Admission(ctx, self)
	if err != nil || admission != sqlite.AdmissionUnknown {
		return Joining{}, false, err
	}
	j, err := joining(ctx, store)
	return j, true, err
}

// joining reads what saveJoining stored. It omits unreadable fields, since connecting works without them.
func joining(ctx context.Context, store *sqlite.Store) (Joining, error) {
	k, err := readJoining(ctx, store)
	if err != nil {
		return Joining{}, err
	}
	j := k.Joining
	for _, key := range append(k.Colleagues, k.Inviter) {
		var reader identity.Recipient
		if decode(key, &reader); reader != (identity.Recipient{}) {
			j.Readers = append(j.Readers, reader)
		}
	}
	_, self, err := store.Identity(ctx)
	if err != nil || self == nil {
		return j, err
	}
	ring := identity.Ring{Kind: identity.RingPerson}
	decode(k.Public, &ring.Public)
	if sealed, err := hex.DecodeString(k.Opening); err == nil {
		if key, err := identity.OpenRingKey(sealed, ring, self.Key()); err == nil {
			j.opening = key
		}
	}
	return j, nil
}

func readJoining(ctx context.Context, store *sqlite.Store) (storedJoining, error) {
	text, err := store.Setting(ctx, joiningSetting)
	var k storedJoining
	if err != nil || text == "" || json.Unmarshal([]byte(text), &k) != nil {
		return storedJoining{}, err
	}
	return k, nil
}

func decode(text string, into *identity.Recipient) {
	if b, err := hex.DecodeString(text); err == nil && len(b) == len(into) {
		copy(into[:], b)
	}
}

// FinishJoining deletes the Joining, except the key for a first bundle. That bundle may be imported again or used as
// Exporting.Since.
func FinishJoining(ctx context.Context, store *sqlite.Store) error {
	k, err := readJoining(ctx, store)
	if err != nil {
		return err
	}
	if k.Opening == "" {
		return store.SetSetting(ctx, joiningSetting, "")
	}
	text, err := json.Marshal(storedJoining{Public: k.Public, Opening: k.Opening})
	if err != nil {
		return err
	}
	return store.SetSetting(ctx, joiningSetting, string(text))
}

// isCutOffFromInviter reports whether the user has been invited again by a computer that this one does not know. A
// registrar who restores a backup has a new key. If the backup is older than this computer, neither can reach the other.
func isCutOffFromInviter(ctx context.Context, store *sqlite.Store, i Invitation) (bool, error) {
	inviter, err := store.Admission(ctx, i.Inviter)
	if err != nil || inviter != sqlite.AdmissionUnknown {
		return false, err
	}
	me, err := store.Me(ctx)
	isForSomeoneElse := i.Person != "" && !written.SameText(i.Person, me.Name)
	return !isForSomeoneElse, err
}
