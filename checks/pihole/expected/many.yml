state: warn
summary: "10.213.118.13: answers differently for n0.home, n1.home, n10.home, n100.home, n101.home and 245 more"
items:
  - name: network
    state: ok
    text: answers the bastion
  - name: "10.213.118.13"
    state: warn
    text: "answers differently for n0.home, n1.home, n10.home, n100.home, n101.home and 245 more"
  - name: local names
    state: suggestion
    text: "there are too many, so 51 are not compared"
