state: drift
summary: "/etc/sudoers.d/ldap: not in the reference, file 0440 0:0, +2 -0"
metrics:
  nopasswd: 5.0
diff:
  - "--- etc/sudoers.d/ldap"
  - "# not in the reference"
  - "# file 0440 0:0"
  - "# not there before"
  - "+Defaults passprompt=\"pw\""
  - "+# ldap bind password=[secret-42fc25c64b29]"
