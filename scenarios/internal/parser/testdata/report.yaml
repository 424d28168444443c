scenario: report
capitals:
  london: {role: mediatr}
  moscow:
    rol: belligerent
  "tel\e[31mviv":
groups:
  parties: [london, moskow]
script:
  - {at: 0h, say: "a very long statement that goes on and on, so that the mistake stands far to the right of what a terminal can show on one line", by: lodnon, settle: true}
  - {at: 1h, say: no bracket, by: london, moscow}
