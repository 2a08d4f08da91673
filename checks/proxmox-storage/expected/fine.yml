state: ok
summary: "2 storages active, none above 85%"
items:
  - name: local
    state: ok
    text: active
  - name: tank
    state: ok
    text: active
metrics:
  used local: 0.4
  used tank: 0.25
  free local: 60000000000.0
  free tank: 3000000000000.0
