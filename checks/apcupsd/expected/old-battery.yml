state: warn
summary: "the battery must be replaced; the last self-test failed; battery charged below 30%; load at or above 80%; and 1 more"
metrics:
  charge: 0.24
  load: 0.86
  runtime: 72.0
