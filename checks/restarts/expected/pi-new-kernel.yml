state: warn
summary: 'reboot to use the new kernel 6.6.62+rpt-rpi-v7 (running: 6.6.51+rpt-rpi-v7)'
