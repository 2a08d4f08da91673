state: ok
summary: "2 series, 2 checked to the end; 1 suggestion"
