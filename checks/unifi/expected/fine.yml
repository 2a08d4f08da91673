state: ok
summary: "U6-Lite connected, firmware 6.6.77.15402 (this check is untested)"
