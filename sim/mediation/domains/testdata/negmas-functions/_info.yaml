n_outcomes: 216
description: "skipped"
