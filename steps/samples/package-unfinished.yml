about: dpkg was interrupted
origin: written
step: {package: all, do: upgrade}
commands:
  'dpkg-query -W -f ${Package} ${db:Status-Status}*': |
    libc6 installed
    nginx half-configured
review: |
  opsdeck: a:all: dpkg has not finished nginx: run `dpkg --configure -a` there
