nash_utils:
- - 1.0
  - 2.0
