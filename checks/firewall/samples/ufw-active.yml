about: ufw is on
origin: written
now: "2026-11-22T06:38:17Z"
samples:
  ufw:
    exit: 0
    stdout: |
      Status: active

      To                         Action      From
      --                         ------      ----
      22/tcp                     ALLOW       Anywhere                  
      22/tcp (v6)                ALLOW       Anywhere (v6)             
  firewalld:
    status: absent
  nft:
    status: absent
  iptables:
    status: absent
  ip6tables:
    status: absent
reference:
  firewall: ""
