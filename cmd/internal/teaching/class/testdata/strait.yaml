# The points of each capital are unmistakable: those of North begin with 81, of South with 82, of Harbour with 83. So a test
# can look for them in what other seats get.
scenario: strait
title: The strait
about: Two states share a strait.
brief: All of you share a strait.
start: 2025-06-02T09:00:00Z
horizon: 20d

capitals:
  north:
    role: belligerent
    brief: This is the brief-of-north.
    scores: {observers: {nobody: 8100, un: 8114, harbour: 8120}, patrols: {"0": 2, "2": 4, "4": 6}}
    walk_away: 8110
  south:
    role: belligerent
    brief: This is the brief-of-south.
    scores: {observers: {nobody: 8222, un: 8216, harbour: 8202}, patrols: {"0": 8, "2": 6, "4": 2}}
    walk_away: 8215
  harbour:
    role: guarantor
    brief: This is the brief-of-harbour.
    scores: {observers: {nobody: 8300, un: 8318, harbour: 8327}, patrols: {"0": 4, "2": 4, "4": 1}}
    walk_away: 8310

terms:
  observers: {choice: [nobody, un, harbour], title: Observers}
  patrols:   {quantity: 0..4, step: 2, unit: boats, title: Patrols}

deals:
  require:
    - {if: {patrols: 0}, then: {observers: [un, harbour]}}

news:
  - {text: This is news-for-south., to: south}

procedures:
  signatures:
    stages:
      - {name: signatures, members: [north, south, harbour], rule: {unanimous: true}, window: 1m}

plans:
  strait: {title: The text of the North, procedure: signatures, terms: {observers: harbour, patrols: 4}}

script:
  - {at: 0h, propose: strait, by: north}
