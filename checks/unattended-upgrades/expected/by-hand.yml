state: drift
summary: "1 missing: -automatic updates off"
