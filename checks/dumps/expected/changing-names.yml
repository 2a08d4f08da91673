state: ok
summary: "7 series, 7 checked to the end"
