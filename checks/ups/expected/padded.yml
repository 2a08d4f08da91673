state: warn
summary: "cellar: battery charged below 30%"
items:
  - name: cellar
    state: warn
    text: "battery charged below 30%"
metrics:
  charge cellar: 0.215
  load cellar: 0.49778
  runtime cellar: 1080.0
