package model

// Origin says where the text of a scenario comes from. Text inside stored data keeps the reading that it was stored with.
type Origin int

// The origins. Each is older than the one before it.
const (
	OwnFile      Origin = iota // a file that its author can correct
	Stored                     // stored by a release after 0.22.0: read like a file, but never refused for its format
	StoredBy22                 // results of a sweep that 0.22.0 stored: like Stored, but the cases were drawn at random
	StoredBy21                 // stored by 0.21.0: like Stored, but with the rules version that this release chose
	StoredUpTo20               // stored by 0.20.0 or earlier, which chose a missing format by the file's content
	StoredUpTo9                // stored by 0.9.0 or earlier, which also made numbers and lengths of "20 km" and 0600 hours
)

// IsEarlier reports whether the text is read as 0.20.0 or an earlier release did.
func (o Origin) IsEarlier() bool { return o >= StoredUpTo20 }
