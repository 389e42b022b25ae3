package setup

// Reachable tells whether there is a keyring to ask.
var Reachable = keyringReachable
