about: "The provider is silent, but the registration has not expired yet"
origin: written
now: "2026-12-30T22:34:12Z"
params:
  name: web1
samples:
  channels:
    exit: 0
    stdout: "Channel                                                          Location                         State   Application(Data)             \n0 active channels\n0 active calls\n0 calls processed\n"
  registrations:
    exit: 0
    stdout: "\n <Registration/ServerURI..............................>  <Auth....................>  <Status.......>\n==========================================================================================\n\n provider/sip:10.213.81.13                               provider-auth               Registered        (exp. 3578s)\n\nObjects found: 1\n\n"
  contacts:
    exit: 0
    stdout: "\n  Contact:  <Aor/ContactUri..............................> <Hash....> <Status> <RTT(ms)..>\n==========================================================================================\n\n  Contact:  6001/sip:6001@10.213.81.61:5060                369360dab0 Avail         0.865\n  Contact:  provider/sip:10.213.81.13                      469360dab1 Unavail        -nan\n\nObjects found: 2\n\n"
  sip:
    exit: 0
    stdout: |
      No such command 'sip show registry' (type 'core show help sip show' for other possible commands)
  process:
    exit: 0
    stdout: |
      1
  notifications:
    status: absent
