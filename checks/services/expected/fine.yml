state: ok
summary: "29 services, 18 of them probed; 1 suggestion"
