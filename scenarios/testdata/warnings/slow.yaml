script:
  - {at: 0h, propose: peace, by: london}
  - {at: 1h, slow: [kyiv, moscow], by: 240ms}
  - {at: 2h, slow: [kyiv, moscow], by: 250ms} # warning: a message and its answer take 500ms, and Raft waits only 500ms … write a delay below 250ms, or write cut to stop moves too
  - {at: 3h, slow: {from: kyiv, to: moscow, by: 400ms}}
  - {at: 4h, slow: {from: kyiv, to: moscow, by: 1s}} # warning: a message and its answer take 1s … as good as cut: write a delay below 500ms
