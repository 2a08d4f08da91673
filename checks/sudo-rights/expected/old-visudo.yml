state: crit
condition: no-reference
summary: "visudo: >>> /etc/sudoers: syntax error near line 3 <<<; no reference yet: adopt takes what is there"
metrics:
  rights: 0.0
