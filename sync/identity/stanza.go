package identity

import (
	"crypto/cipher"
	"crypto/ecdh"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"slices"

	"filippo.io/age"
	"golang.org/x/crypto/chacha20poly1305"
)

// Wrap implements age.Recipient with the X25519 stanza of age-encryption.org/v1 (https://c2sp.org/age). It needs two
// scalar multiplications where the age library uses four, which halves the time of sealing.
func (r Recipient) Wrap(fileKey []byte) ([]*age.Stanza, error) {
	their, err := ecdh.X25519().NewPublicKey(r[:])
	if err != nil {
		return nil, err
	}
	ephemeral, err := ecdh.X25519().GenerateKey(rand.Reader)
	if err != nil {
		return nil, err
	}
	shared, err := ephemeral.ECDH(their) // fails for a key of low order
	if err != nil {
		return nil, err
	}
	share := ephemeral.PublicKey().Bytes()
	aead, err := r.stanzaCipher(shared, share)
	if err != nil {
		return nil, err
	}
	return []*age.Stanza{{
		Type: "X25519",
		Args: []string{base64.RawStdEncoding.EncodeToString(share)},
		Body: aead.Seal(nil, make([]byte, aead.NonceSize()), fileKey, nil), // the key is used once, so the nonce is zero
	}}, nil
}

// fileKeySize is the length of an age file's key.
const fileKeySize = 16

// Unwrap implements age.Identity. It needs one scalar multiplication a stanza where the age library, which derives the
// public key again each time, uses two.
func (k *keySecret) Unwrap(stanzas []*age.Stanza) ([]byte, error) {
	for _, s := range stanzas {
		if s.Type != "X25519" {
			continue
		}
		if len(s.Args) != 1 || len(s.Body) != fileKeySize+chacha20poly1305.Overhead {
			return nil, ErrDamaged
		}
		share, err := base64.RawStdEncoding.Strict().DecodeString(s.Args[0])
		if err != nil {
			return nil, err
		}
		their, err := ecdh.X25519().NewPublicKey(share)
		if err != nil {
			return nil, err
		}
		shared, err := k.private.ECDH(their) // fails for a share of low order
		if err != nil {
			return nil, err
		}
		aead, err := k.recipient.stanzaCipher(shared, share)
		if err != nil {
			return nil, err
		}
		if fileKey, err := aead.Open(nil, make([]byte, aead.NonceSize()), s.Body, nil); err == nil {
			return fileKey, nil
		}
	}
	return nil, age.ErrIncorrectIdentity
}

// fileOpener starts at the stanza that opened the last file. Members list their readers in the same order, so that one
// usually fits, however many there are.
type fileOpener struct{ *keySecret }

// Unwrap implements age.Identity.
func (k fileOpener) Unwrap(stanzas []*age.Stanza) ([]byte, error) {
	start := int(k.lastPlace.Load())
	for i := range stanzas {
		at := (start + i) % len(stanzas)
		fileKey, err := k.keySecret.Unwrap(stanzas[at : at+1])
		if !errors.Is(err, age.ErrIncorrectIdentity) {
			k.lastPlace.Store(int64(at))
			return fileKey, err
		}
	}
	return nil, age.ErrIncorrectIdentity
}

// stanzaCipher derives the cipher that wraps a file's key for r.
func (r Recipient) stanzaCipher(shared, share []byte) (cipher.AEAD, error) {
	key, err := hkdf.Key(sha256.New, shared, slices.Concat(share, r[:]), "age-encryption.org/v1/X25519", chacha20poly1305.KeySize)
	if err != nil {
		return nil, err
	}
	return chacha20poly1305.New(key)
}
