// Package identity has the keys and certificates of a conference: those of its certificate
// authority and those of each capital. It also configures TLS between capitals.
// This package serves the parley command. To run a node, use [github.com/parley-sim/parley/node/host].
//
// Each conference has its own authority. The capitals do not trust the authorities of other
// conferences. The certificate of a capital has the URI parley://CONFERENCE/CAPITAL. A capital that
// connects to another one checks this URI, and not the name of the host.
//
// # Files
//
// A capital's folder has:
//   - capital.key and capital.crt, the key and the certificate for TLS
//   - signing.key, which signs the capital's moves; earlier keys follow the current one
//   - ca.crt, the certificates of the authorities that the capital trusts
//
// The authority has its own folder with ca.crt and ca.key. No capital needs ca.key. Keys are PEM
// files in the format PKCS #8: see [PrivateKey] for their kinds.
//
// A key that other users can read is refused, except with the mode
// 0440, for Kubernetes Secrets. On Windows, this is not checked. The keys and certificates can be
// on a read-only disk, except while they are renewed.
//
// # New keys
//
// If the files in a capital's folder change, connections that begin afterwards use the new
// files. If the new files cannot be used, the old keys and certificates stay in use. [RenewFolder]
// makes a new key and certificate for TLS, and [Identity.CheckLatest] then refuses the old one. A new signing key must also be recorded, with a move,
// because the other capitals take the public key from the record.
//
// To replace the authority, add the new authority to ca.crt, then renew the certificates, and then
// remove the old authority from ca.crt. Finish each step at all capitals before you begin the next
// step.
package identity
