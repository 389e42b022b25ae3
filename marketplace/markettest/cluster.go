package markettest

import (
	"context"
	"time"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
)

// Computer is a real store.
type Computer interface {
	query.Store
	Device() core.DeviceID
}

// Cluster makes and connects real stores, on which a [Year] can be played. The world's replicas then only mirror their logs.
type Cluster interface {
	Found(now func() time.Time) Computer
	Join(inviter Computer, who members.InvitePerson) Computer
	// Exchange synchronises two stores in both directions.
	Exchange(a, b Computer)
}

// newClusterWorld founds a world of real stores. Those that are online exchange through one that is always on.
func newClusterWorld(tb TB, now time.Time, c Cluster) *World {
	w := &World{tb: tb, now: now, shared: newReplica(), byID: map[core.DeviceID]*Device{}, cluster: c}
	w.Founder = w.adopt(c.Found(w.Now))
	w.node = w.adopt(c.Join(w.Founder.store, members.InvitePerson{Name: "The node", Org: "RA2", Roles: core.RoleVolunteer}))
	w.Founder.exchange()
	return w
}

func (w *World) adopt(store Computer) *Device {
	d := &Device{ID: store.Device(), world: w, store: store, synced: -1}
	w.Devices, w.byID[d.ID] = append(w.Devices, d), d
	return d
}

// admit lets the founder invite somebody, or another computer of theirs, and lets it join.
func (w *World) admit(who members.InvitePerson) *Device {
	if w.cluster == nil {
		who.Key = w.options.Key(w.invited, true)
		w.invited++
		return w.Stranger(&core.MemberJoined{Proof: core.ProofInvitation, Invitation: w.Founder.Do(who).Refs[0]})
	}
	d := w.adopt(w.cluster.Join(w.Founder.store, who))
	w.Founder.synced = -1
	for _, next := range []*Device{w.Founder, d, w.Founder, d} {
		next.exchange()
	}
	return d
}

// exchange synchronises an online store with the node.
func (d *Device) exchange() {
	w := d.world
	if d.store == nil || d.alone != nil || d.synced == len(w.written) {
		return
	}
	w.cluster.Exchange(d.store, w.node.store)
	for _, e := range w.node.mirror(w.shared) {
		w.written = append(w.written, Written{Entry: e})
	}
	d.synced = len(w.written)
	if a, ok := w.System().ActorOf(d.ID); ok {
		d.Person = a.Person
	}
}

// mirror adds to a replica what the store has beyond it.
func (d *Device) mirror(r *replica) (added []*core.Entry) {
	d.look(func(v command.View) {
		for _, of := range d.world.Devices {
			entries, err := v.(command.PastView).Written(of.ID, r.heads[of.ID]+1, v.Head(of.ID))
			if err != nil {
				d.world.tb.Fatalf("reading a log: %v", err)
			}
			added = append(added, entries...)
		}
	})
	r.add(added...)
	return added
}

// tryOnStore is Try for a real store.
func (d *Device) tryOnStore(c command.Command) (command.Receipt, error) {
	d.exchange()
	r, err := d.store.Do(context.Background(), c)
	if err != nil {
		return r, err
	}
	d.synced = -1
	if d.exchange(); d.alone != nil {
		d.mirror(d.alone)
	}
	return r, nil
}

// looking is a command that only reads.
type looking func(command.View)

// Decide implements [command.Command].
func (f looking) Decide(v command.View) ([]core.Draft, error) {
	f(v)
	return nil, nil
}

// look shows what a command would see at the device.
func (d *Device) look(f looking) {
	if d.store == nil {
		f(d.View())
		return
	}
	var broken any // a panic inside a command would leave the store locked, and the test hanging
	_, err := d.store.Do(context.Background(), looking(func(v command.View) {
		defer func() { broken = recover() }()
		f(v)
	}))
	if broken != nil {
		panic(broken)
	}
	if err != nil {
		d.world.tb.Fatalf("looking into a store: %v", err)
	}
}
