state: ok
summary: "2 series, 1 checked to the end"
