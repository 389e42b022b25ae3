package letterrows

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
)

func recordCipher(purpose string, secrets [][32]byte) (cipher.AEAD, error) {
	material := []byte(purpose)
	for _, secret := range secrets {
		material = append(material, secret[:]...)
	}
	key := sha256.Sum256(material)
	block, err := aes.NewCipher(key[:])
	if err != nil {
		return nil, err
	}
	return cipher.NewGCMWithRandomNonce(block)
}

// seal encrypts rows of a fixed size, as text for a setting.
func seal[Row any](rows []Row, purpose string, secrets ...[32]byte) (string, error) {
	box, err := recordCipher(purpose, secrets)
	if err != nil {
		return "", err
	}
	plain, err := binary.Append(nil, binary.BigEndian, rows)
	return base64.RawStdEncoding.EncodeToString(box.Seal(nil, nil, plain, nil)), err
}

func open[Row any](record, purpose string, secrets ...[32]byte) (rows []Row, ok bool) {
	sealed, err := base64.RawStdEncoding.DecodeString(record)
	if err != nil {
		return nil, false
	}
	box, err := recordCipher(purpose, secrets)
	if err != nil {
		return nil, false
	}
	plain, err := box.Open(nil, nil, sealed, nil)
	if err != nil {
		return nil, false
	}
	rows = make([]Row, len(plain)/binary.Size(new(Row)))
	if _, err := binary.Decode(plain, binary.BigEndian, rows); err != nil {
		return nil, false
	}
	return rows, true
}
