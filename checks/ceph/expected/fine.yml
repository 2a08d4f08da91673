state: ok
summary: "HEALTH_OK, 3 OSDs up, 3 monitors, the fullest OSD 0%"
metrics:
  osds_up: 3.0
  used: 0.00020562484860420227
  fullest: 0.000202178955078125
