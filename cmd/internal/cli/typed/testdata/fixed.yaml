format: 2
capitals: [north, New Delhi, Sana'a]
terms:
  art-1: {title: Shelling, choice: [banned, allowed]}
  force: {choice: [un, none, "UN, then NATO"]}
  troops: {quantity: 0..9000}
  guards: {set: everyone}
procedure: {rule: unanimous, window: 10d}
plans:
  truce:
    title: Quiet skies
    terms: {art-1: banned, force: un, troops: 100}
  Minsk II: {terms: {force: none, guards: [north]}}
  Plan C+: {title: Last offer, terms: {force: none}}
