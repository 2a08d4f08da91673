state: crit
condition: no-reference
summary: "visudo: >>> /etc/sudoers: syntax error near line 3 <<<; no reference yet: adopt the live state"
metrics:
  rights: 0.0
