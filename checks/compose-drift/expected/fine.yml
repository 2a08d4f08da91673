state: ok
summary: "1 project is as its files say, 1 not compared"
