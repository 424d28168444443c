script:
  - {at: 0h, propose: peace, by: london}
  - {at: 1h, slow: [kyiv, moscow], by: 240ms}
  - {at: 2h, slow: [kyiv, moscow], by: 250ms} # warning: this link is too slow for elections and commits (round trip: 500ms, request timeout: 500ms) … use a delay below 250ms, or use "cut" to block all traffic
  - {at: 3h, slow: {from: kyiv, to: moscow, by: 400ms}}
  - {at: 4h, slow: {from: kyiv, to: moscow, by: 1s}} # warning: this link is too slow for elections and commits (round trip: 1s, request timeout: 500ms); use a delay below 500ms, or use "cut" to block all traffic
