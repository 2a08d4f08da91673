state: crit
summary: "default/photos: service nas has no port http; default/wiki: service wiki does not exist"
