state: warn
summary: "snapshot opsdeck-P-3-77e0 of 101: expired on 2026-12-24, but is still there: p discards it"
items:
- {name: 101 web, state: ok, text: running}
- {name: snapshot clean of 101, state: ok, text: "taken by P-1, and kept until p discards it"}
- {name: snapshot opsdeck-P-3-77e0 of 101, state: warn, text: "expired on 2026-12-24, but is still there: p discards it"}
- {name: snapshot opsdeck-P-9-c35d of 101, state: suggestion, text: "kept, since P-9 has not succeeded: p goes back to it or discards it"}
- {name: snapshot opsdeck-P-12-abcd of 101, state: ok, text: "from before P-12, expires on 2027-01-08"}
