package identity

import "errors"

// What can go wrong with keys.
var (
	// ErrNoDevice: there is no device key in the folder.
	ErrNoDevice = errors.New("this computer has not joined a system yet, or its key is not in this folder")
	// ErrDeviceExists: Create would have replaced a device key.
	ErrDeviceExists = errors.New("this folder already contains a Settle key, which cannot be overwritten. Choose a different folder")
	// ErrLocked: the key on disk is protected by a passphrase.
	ErrLocked = errors.New("enter the passphrase to unlock this computer's key")
	// ErrPassphrase: the passphrase does not open the file.
	ErrPassphrase = errors.New("that passphrase is not correct. Check that Caps Lock is off and try again")
	// ErrNoSecret: the key on disk is protected by a secret kept elsewhere, and none or another was given.
	ErrNoSecret = errors.New("this computer's key cannot be unlocked because it was set up on a different account or computer")
	// ErrWeakPassphrase: a passphrase too short, or too long, to be used.
	ErrWeakPassphrase = errors.New("enter a passphrase of 12 to 200 characters, such as 4 words that you can remember")
	// ErrDamaged: bytes that Settle did not write, or that changed since.
	ErrDamaged = errors.New("the key is damaged or was not created by Settle")
	// ErrNewer: a file of a later format.
	ErrNewer = errors.New("this key file needs a newer version of Settle. Install the latest version")
	// ErrNotForYou: none of the keys at hand opens the box.
	ErrNotForYou = errors.New("you do not have permission to see these encrypted details")
	// ErrAuthor: the box was sealed by another device than the entry's.
	ErrAuthor = errors.New("these details cannot be shown because they were copied from another computer's encrypted data")
	// ErrTooLarge: over a size that Settle allows.
	ErrTooLarge = errors.New("this text is too long to encrypt. Shorten it and try again")
	// ErrRecipient: a key that nothing can be sealed to, or none or too many of them.
	ErrRecipient = errors.New("these details cannot be encrypted, because a key is missing or not valid, or there are more " +
		"than 64 keys")
	// ErrProof: the signature of a proof is invalid.
	ErrProof = errors.New("the digital signature is not valid")
)
