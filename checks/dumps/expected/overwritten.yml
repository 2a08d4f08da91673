state: ok
summary: "1 series, 1 checked to the end"
