state: crit
summary: "vg0/b: metadata 93% full; vg0/snap: snapshot 97% full; vg0/a: data 85% full"
items:
  - name: vg0/a
    state: warn
    text: "data 85% full"
  - name: vg0/b
    state: crit
    text: "metadata 93% full"
  - name: vg0/root
    state: ok
    text: volume
  - name: vg0/snap
    state: crit
    text: "snapshot 97% full"
metrics:
  data vg0/a: 0.85
  data vg0/b: 0.3
  data vg0/snap: 0.97
  metadata vg0/a: 0.12029999999999999
  metadata vg0/b: 0.9309999999999999
  group_free vg0: 21474836480.0
