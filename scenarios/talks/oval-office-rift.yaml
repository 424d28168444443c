format: 2
scenario: oval-office-rift
title: "Ukraine 2025: a link is cut, and London forwards the moves"
about: |
  How does a political rift differ from a broken link? Reported: the quarrel and the suspended aid. Invented: the cut
  link, the offer, the votes and their dates.

  On 28 February 2025 a meeting between Kyiv and Washington broke up in public. In the days that followed, Washington
  suspended military aid and intelligence sharing with Kyiv, while London spoke to both and worked with Paris and
  Kyiv on a plan to bring to Washington.

  The scenario shows the rift in two ways. Politically, two pledges are withdrawn. Technically, the link
  between Kyiv's and Washington's nodes is cut while Washington's node is the leader. London forwards Kyiv's
  moves, so they are still recorded. Reports from August say that the two were talking again. The ten days that this
  takes here, and Washington's vote on the plan, are hypothetical.

  Watch for "forwarded by London" in the timeline, and for a consent that is refused for a technical reason: the
  plan had been amended, and Kyiv had only the old version.
sources:
  - Newspaper report on the days after the meeting, 2 March 2025 (the meeting; the deal on ice; London's calls)
  - News agency report, 2 March 2025 (London and Paris draft with Kyiv, then ask Washington)
  - Newspaper report of 6 March 2025 (aid and intelligence suspended; London may not pass on US intelligence)
  - News report on the talks in Washington, 19 August 2025 (Kyiv and Washington speak of guarantees again)
start: 2025-02-28T16:00:00Z
horizon: 14d
capitals: # London is listed first, so the others try it first if they cannot reach the leader
  london:     {role: mediator}
  paris:      {role: mediator}
  washington: {role: guarantor}
  kyiv:       {role: belligerent}
  rome:       {role: mediator} # it wanted to keep the West together

terms:
  aid:          {flag: true, title: US military aid}
  intelligence: {flag: true, title: US intelligence}
  ceasefire:    {flag: true, title: An offer of a ceasefire}
  backstop:     {flag: true, title: A US backstop}

procedures:
  bridge:
    stages:
      - {name: drafting, members: [london, paris, kyiv], rule: {unanimous: true}, window: 7d}
      - {name: washington, members: washington, rule: {consent_of: washington}, window: 10d}

plans:
  offer:
    title: An offer of a ceasefire, to be put to Moscow
    terms: {ceasefire: true}

script:
  # Before the meeting: Washington supports Kyiv, and its node is the leader.
  - {at: 0h, chair: washington}
  - {at: 0h, pledge: aid, by: washington}
  - {at: 0h, pledge: intelligence, by: washington}
  # The meeting ends. The link between the two is cut. All other links work.
  - {at: 2h, cut: [kyiv, washington], for: 9d22h}
  # The political part of the rift: Washington withdraws its pledges, one after the other.
  - {at: 3d, unpledge: aid, by: washington}
  - {at: 5d, unpledge: intelligence, by: washington}
  # London drafts an offer with Paris and Kyiv. Kyiv's node receives nothing from the leader, and London forwards its
  # moves.
  - {at: 1d20h, propose: offer, by: london}
  - {at: 1d21h, say: Without a backstop it does not hold, by: kyiv}
  - {at: 2d, amend: offer, by: paris, set: {backstop: true}} # version 2, as Kyiv asked
  # A consent applies to one version. Kyiv has only received version 1, and consents to it. The consent is refused,
  # since the plan has been amended. No capital opposed anything.
  - {at: 2d1h, consent: offer, version: 1, by: kyiv}
  # London tells Kyiv what version 2 says. Now Kyiv's consent counts.
  - {at: 2d2h, consent: offer, version: 2, by: kyiv}
  - {at: 2d3h, consent: offer, by: london}
  # Now it is Washington's turn. It votes once the link is repaired, and also renews its pledges.
  - {at: 10d1h, pledge: aid, by: washington}
  - {at: 10d1h, pledge: intelligence, by: washington}
  - {at: 10d2h, consent: offer, by: washington}
  - {at: 10d3h, say: Ready for the next step, by: kyiv} # sent directly to the leader again

expect:
  - {pledged: aid, by: washington, at: 1d}
  - {leader: washington, at: 1d} # only one link is cut, so the leader does not change
  - {recorded: say, by: kyiv, within: 1d21h}
  - {refused: consent, by: kyiv, plan: offer}
  - {recorded: consent, by: kyiv, plan: offer, within: 2d2h}
  - {plan: offer, version: 2, stage: washington, blocked_by: washington, at: 9d}
  - {pledged: aid, at: 9d, not: true}
  - {pledged: intelligence, at: 9d, not: true}
  - {leader: washington, at: 9d}
  - {plan: offer, outcome: adopted, version: 2, within: 10d2h}
  - {pledged: aid, by: washington}
  - {pledged: intelligence, by: washington}
  - {leader: washington}
