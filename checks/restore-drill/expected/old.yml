state: warn
summary: "the last successful drill was on 2025-11-01, more than 90 days ago"
metrics:
  last_drill: 33375900.0
columns:
  restore drill: {restored: 1761955200}
