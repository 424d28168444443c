format: 2
capitals: [north, New Delhi, Sana'a]
procedure: {rule: unanimous, window: 10d}
plans:
  truce:
    terms: {buffer: wide, Troops at D+30: few, "food, fuel": free, Zone C+: closed, Café: open}
