state: ok
summary: "6 containers on images less than 180 days old"
