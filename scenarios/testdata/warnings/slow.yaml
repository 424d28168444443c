script:
  - {at: 0h, propose: peace, by: london}
  - {at: 1h, slow: [kyiv, moscow], by: 240ms}
  - {at: 2h, slow: [kyiv, moscow], by: 250ms} # warning: a round trip takes 500ms but Raft times out after 500ms … use a delay below 250ms, or use "cut" to stop moves too
  - {at: 3h, slow: {from: kyiv, to: moscow, by: 400ms}}
  - {at: 4h, slow: {from: kyiv, to: moscow, by: 1s}} # warning: a round trip takes 1s but Raft times out after 500ms, so this link is effectively cut for elections and commits; use a delay below 500ms, or use "cut" to stop moves too
