package grown

// Lopsided returns a file of five capitals in which one target of stress takes nearly all the time.
func Lopsided() []byte {
	return []byte(`format: 2
capitals: {north: {policy: {replies_in: 12h, red_lines: [{buffer: 20 km}]}}, south: {}, isle: {}, lake: {policy: {replies_in: 12h}}, hill: {}}
procedure: {stages: [{name: draft, members: [isle, lake, hill], rule: majority, window: 2d}, {name: signing, members: [north, south], rule: unanimous, window: 4d}]}
plans:
  truce: {terms: {buffer: 20 km, monitors: UN}, lasts: 7d, extended_by: [north, south], steps: {pullback: {by: south, within: 3d, verified_by: hill}}}
  pause: {terms: {buffer: 5 km}, lasts: 3d}
script:
  - {at: 0h, propose: truce, by: isle}
  - {at: 1d, veto: truce, citing: buffer, by: south}
  - {at: 1d9h, partition: [[north, isle, hill], [south, lake]], for: 4d}
  - {at: 2d, amend: truce, set: {buffer: 10 km}, by: isle}
  - {at: 2d18h, partition: [[north, south, hill], [isle, lake]], for: 6d}
  - {at: 3d18h, partition: [[north, south, isle, hill], [lake]], for: 6h}
  - {at: 4d, veto: truce, citing: monitors, by: south}
  - {when: {plan: truce, is: in-force}, after: 1d, do: pullback, by: south}
  - {when: {plan: truce, is: in-force}, after: 1d12h, confirm: pullback, by: hill}
  - {when: {plan: truce, is: failed}, propose: pause, by: hill}
  - {when: {plan: truce, is: failed}, after: 2d, consent: pause, by: south}
`)
}
