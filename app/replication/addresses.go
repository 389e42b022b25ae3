package replication

import (
	"context"
	"encoding/json"

	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/gossip"
)

// addedSetting holds addresses for the process that has the connection. They cannot go straight into the address book,
// which that process overwrites from memory.
const addedSetting = "replication.added"

// maxAdded bounds the setting if the process with the connection does not empty it.
const maxAdded = 64

// leaveAddresses asks whichever process has the connection to try some addresses.
func leaveAddresses(ctx context.Context, store *sqlite.Store, peers []gossip.Address) error {
	if len(peers) == 0 {
		return nil
	}
	all := append(addedAddresses(ctx, store), peers...)
	text, err := json.Marshal(all[max(len(all)-maxAdded, 0):])
	if err != nil {
		return err
	}
	return store.SetSetting(ctx, addedSetting, string(text))
}

// addedAddresses returns nothing if the setting cannot be read.
func addedAddresses(ctx context.Context, store *sqlite.Store) (all []gossip.Address) {
	text, err := store.Setting(ctx, addedSetting)
	if err != nil || json.Unmarshal([]byte(text), &all) != nil {
		return nil
	}
	return all
}

// takeAddresses gives the node what [leaveAddresses] left.
func (s *Service) takeAddresses(ctx context.Context) {
	if added := addedAddresses(ctx, s.store); len(added) > 0 {
		s.AddPeers(added...)
		_ = s.store.SetSetting(ctx, addedSetting, "") // after a failure they are added again, which is harmless
	}
}

// addressBook keeps the addresses of other machines in the store.
type addressBook struct{ store *sqlite.Store }

var _ gossip.AddressBook = addressBook{}

// Load implements gossip.AddressBook.
func (b addressBook) Load(ctx context.Context) ([]gossip.Address, error) {
	kept, err := b.store.Addresses(ctx)
	all := make([]gossip.Address, len(kept))
	for i, a := range kept {
		all[i] = gossip.Address{Device: a.Device, Address: a.Address, AlwaysOn: a.AlwaysOn, Seen: a.At}
	}
	return all, err
}

// Save implements gossip.AddressBook.
func (b addressBook) Save(ctx context.Context, all []gossip.Address) error {
	kept := make([]sqlite.Address, len(all))
	for i, a := range all {
		kept[i] = sqlite.Address{Device: a.Device, Address: a.Address, AlwaysOn: a.AlwaysOn, At: a.Seen}
	}
	return b.store.SaveAddresses(ctx, kept)
}
