package identity

import (
	"bytes"
	"io"
	"slices"
)

// Spare lets a new computer take over from a lost one without the root key. It has the lost one's signing key, to name
// a successor, and the keys of its rings. It leaves out the computer's own decryption key, which opens concerns.
type Spare struct {
	Signer *Device // its Key opens nothing
	Rings  []Key
}

const (
	spareKeySize = 32
	maxSpareSize = 1 << 20
)

// SealSpare encrypts a device's spare for a [Recovery] that is a replacement.
func SealSpare(d *Device, rings []Key, to Recipient) ([]byte, error) {
	seed := d.signing.Seed()
	plain := seed[:]
	for _, ring := range rings {
		plain = append(plain, ring.secret().raw[:]...)
	}
	return EncryptBytes(plain, to)
}

// OpenSpare fails with ErrNotForYou or ErrDamaged.
func OpenSpare(sealed []byte, key Key) (Spare, error) {
	r, err := DecryptFile(bytes.NewReader(sealed), key)
	if err != nil {
		return Spare{}, err
	}
	plain, err := io.ReadAll(io.LimitReader(r, maxSpareSize))
	if err != nil || len(plain) == 0 || len(plain)%spareKeySize != 0 {
		return Spare{}, ErrDamaged
	}

	unused, err := freshKey()
	if err != nil {
		return Spare{}, err
	}
	spare := Spare{Signer: &Device{signing: SigningKeyOf([spareKeySize]byte(plain)), key: unused}}
	for raw := range slices.Chunk(plain[spareKeySize:], spareKeySize) {
		ring, err := newKey([spareKeySize]byte(raw))
		if err != nil {
			return Spare{}, ErrDamaged
		}
		spare.Rings = append(spare.Rings, ring)
	}
	return spare, nil
}
