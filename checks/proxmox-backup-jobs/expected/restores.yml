state: crit
summary: 'storage rekeyed: the encryption key is missing or wrong, so rekeyed:backup/ct/101/2026-12-24T03:00:00Z cannot be restored;
  storage twice: a restore fails: run pvesm extractconfig twice:backup/ct/101/2026-12-24T03:00:00Z; storage gone: no test has finished
  since 2026-12-11: run pvesm list gone'
items:
- {name: nightly, state: ok, text: '03:00 to good'}
- {name: storage good, state: ok, text: 'restored the configuration from good:backup/ct/101/2026-12-24T03:00:00Z'}
- {name: storage rekeyed, state: crit, text: 'the encryption key is missing or wrong, so rekeyed:backup/ct/101/2026-12-24T03:00:00Z
    cannot be restored'}
- {name: storage once, state: ok, text: 'the test is running, or will be repeated'}
- {name: storage twice, state: crit, text: 'a restore fails: run pvesm extractconfig twice:backup/ct/101/2026-12-24T03:00:00Z'}
- {name: storage asleep, state: ok, text: 'the test is running, or will be repeated'}
- {name: storage gone, state: warn, text: 'no test has finished since 2026-12-11: run pvesm list gone'}
columns:
  storage good: {by: PBS test, tested: 1798180000}
