package identity

import "errors"

// What can go wrong with keys.
var (
	// ErrNoDevice: there is no device key in the folder.
	ErrNoDevice = errors.New("there is no key in this folder, so this computer has not joined a system yet")
	// ErrDeviceExists: Create would have replaced a device key.
	ErrDeviceExists = errors.New("this folder already has a key, and Settle will not overwrite it")
	// ErrLocked: the key on disk is protected by a passphrase.
	ErrLocked = errors.New("enter the passphrase to unlock this computer's key")
	// ErrPassphrase: the passphrase does not open the file.
	ErrPassphrase = errors.New("that passphrase is not correct. Check the capital letters and try again")
	// ErrNoSecret: the key on disk is protected by a secret kept elsewhere, and none or another was given.
	ErrNoSecret = errors.New("this computer's key is protected by the password store of another account or computer")
	// ErrWeakPassphrase: a passphrase too short, or too long, to be used.
	ErrWeakPassphrase = errors.New("enter a passphrase of 12 to 200 characters, such as 4 words that you can remember")
	// ErrDamaged: bytes that Settle did not write, or that changed since.
	ErrDamaged = errors.New("the key data is damaged or was not created by Settle")
	// ErrNewer: a file of a later format.
	ErrNewer = errors.New("this key file needs a newer version of Settle. Install the latest version")
	// ErrNotForYou: none of the keys at hand opens the box.
	ErrNotForYou = errors.New("this is encrypted, and only other people can see it")
	// ErrAuthor: the box was sealed by another device than the entry's.
	ErrAuthor = errors.New("this cannot be shown because it was copied from another computer's encrypted data")
	// ErrTooLarge: over a size that Settle allows.
	ErrTooLarge = errors.New("this text is too long to encrypt. Enter a shorter text")
	// ErrRecipient: a key that nothing can be sealed to, or none or too many of them.
	ErrRecipient = errors.New("this cannot be encrypted because it needs between 1 and 64 valid keys")
	// ErrProof: the signature of a proof is invalid.
	ErrProof = errors.New("the proof is not signed by the key that it should be signed by")
)
