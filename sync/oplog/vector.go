package oplog

import (
	"maps"
	"slices"
)

// MaxDevices bounds a version vector.
const MaxDevices = 1 << 16

const vectorEntrySize = 2 + len(DeviceID{}) + 9 // at most

// VersionVector maps each device to the signed head up to which its log is held without gaps. An absent device equals
// zero.
type VersionVector map[DeviceID]uint64

// Range is the entries From to To, both included, of one device.
type Range struct {
	Device   DeviceID
	From, To uint64
}

// Missing returns what other holds and v does not, ordered by device.
func (v VersionVector) Missing(other VersionVector) []Range {
	var missing []Range
	for device, seq := range other {
		if have := v[device]; seq > have {
			missing = append(missing, Range{Device: device, From: have + 1, To: seq})
		}
	}
	slices.SortFunc(missing, func(a, b Range) int { return a.Device.Compare(b.Device) })
	return missing
}

// Entries returns how many entries v holds.
func (v VersionVector) Entries() uint64 {
	var n uint64
	for _, seq := range v {
		n += seq
	}
	return n
}

// devices returns those with entries, in order.
func (v VersionVector) devices() []DeviceID {
	devices := slices.Collect(maps.Keys(v))
	devices = slices.DeleteFunc(devices, func(d DeviceID) bool { return v[d] == 0 })
	slices.SortFunc(devices, DeviceID.Compare)
	return devices
}

// MarshalBinary encodes v as a CBOR map from device to seq, without zeros, in
// the order of the devices. It fails with ErrTooLarge over MaxDevices.
func (v VersionVector) MarshalBinary() ([]byte, error) {
	devices := v.devices()
	if len(devices) > MaxDevices {
		return nil, ErrTooLarge
	}
	return v.append(nil, devices), nil
}

func (v VersionVector) append(b []byte, devices []DeviceID) []byte {
	b = slices.Grow(b, 5+len(devices)*vectorEntrySize)
	b = appendHead(b, majorMap, uint64(len(devices)))
	for i := range devices {
		b = appendUint(appendBytes(b, devices[i][:]), v[devices[i]])
	}
	return b
}

// UnmarshalBinary reads the form of MarshalBinary.
func (v *VersionVector) UnmarshalBinary(data []byte) error {
	r := reader{b: data}
	n := r.count(majorMap, min(MaxDevices, len(data)/(vectorEntrySize-8)))
	vector := make(VersionVector, n)
	var last DeviceID
	for i := range n {
		var device DeviceID
		r.fixed(device[:])
		if i > 0 && device.Compare(last) <= 0 {
			r.fail("devices that repeat or are out of order")
		}
		vector[device] = r.between(1, MaxSeq)
		if r.err != nil {
			break
		}
		last = device
	}
	if err := r.done(); err != nil {
		return err
	}
	*v = vector
	return nil
}

// Held is the head of a device's log on a replica. That entry is a signed head, or the log's cut.
type Held struct {
	Device DeviceID
	Seq    uint64
	Hash   Hash
}

// Cut is the fork point of a log: the last entry that its two histories share. The log ends there on every replica.
// At and Hash are zero if they share none.
type Cut struct {
	Device DeviceID
	At     uint64
	Hash   Hash
}

// Place is an entry's position in its device's log. The zero Place is before all.
type Place struct {
	Device DeviceID
	Seq    uint64
}
