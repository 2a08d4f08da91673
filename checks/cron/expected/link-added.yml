state: drift
summary: '1 not in the reference: +link /etc/cron.d/shop -> /opt/shop/jobs'
