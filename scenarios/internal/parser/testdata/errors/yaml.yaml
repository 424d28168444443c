title: A: b # error: invalid YAML: … quote values that contain a colon: title: "A: b"
---
rules: {a: {share: > half}} # error: invalid YAML: … quote values that start with >
---
groups:
  a: kyiv
 b: kyiv # error: invalid YAML: did not find expected key; check the indentation: keys in the same mapping, and dashes in the same list, must line up
---
groups: {a: [kyiv]
rules: # error: invalid YAML: did not find expected ',' or '}'; unclosed bracket at line 1, column 9, or a missing comma
---
groups:
	a: kyiv # error: invalid YAML: … indent with spaces, not tabs
---
seed: 1
seed: 2 # error: duplicate key "seed" (first defined on line 1)
