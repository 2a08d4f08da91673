state: ok
summary: "1 container on images less than 180 days old, 2 on images without a build date"
