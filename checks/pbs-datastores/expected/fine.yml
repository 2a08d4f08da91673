state: ok
summary: "2 datastores, none above 85%"
items:
  - name: tank
    state: ok
    text: "below 85%"
  - name: usb
    state: ok
    text: "below 85%"
metrics:
  used tank: 0.25
  used usb: 0.1
columns:
  tank: {by: pbs, used: 0.25}
  usb: {by: pbs, used: 0.1}
