state: crit
summary: "vg0/a: the pool has failed; vg0/b: data 100% full; out of data space; vg0/c: metadata 100% full; metadata is read-only; the thin pool needs a check; vg0/d: a disk is missing (partial); and 4 more"
items:
  - name: vg0/a
    state: crit
    text: the pool has failed
  - name: vg0/b
    state: crit
    text: "data 100% full; out of data space"
  - name: vg0/c
    state: crit
    text: "metadata 100% full; metadata is read-only; the thin pool needs a check"
  - name: vg0/d
    state: crit
    text: a disk is missing (partial)
  - name: vg0/e
    state: warn
    text: its copies differ (mismatches)
  - name: vg0/f
    state: crit
    text: "snapshot 100% full; the snapshot is invalid"
  - name: vg0/g
    state: warn
    text: suspended
  - name: vg0
    state: crit
    text: "1 disk is missing in the volume group"
metrics:
  data vg0/a: 0.5
  data vg0/b: 1.0
  data vg0/c: 0.5
  data vg0/f: 1.0
  metadata vg0/a: 0.12029999999999999
  metadata vg0/b: 0.12029999999999999
  metadata vg0/c: 1.0
  group_free vg0: 21474836480.0
