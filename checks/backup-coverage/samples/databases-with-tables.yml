about: a database is listed if it has tables, or had some and is still there
origin: written
now: '2026-12-25T06:00:00Z'
previous:
  data:
  - {name: volume shop_db, wanted: 0, databases: [dropped, emptied]}
samples:
  data:
    exit: 0
    stdout: |
      type=data
      name=volume shop_db
      paths=/var/lib/docker/volumes/shop_db/_data
      engine=postgresql
      databases=3
      names=emptied
      names=shop
      names=unused
      tables=postgres 0 jobs
      tables=shop 26000000 orders users
      disks=sda
      files=900

      type=host
expected:
  state: ok
  summary: 0 of 1 piece of data backed up on another disk or host; 1 suggestion
  facts:
    data:
    - name: volume shop_db
      paths: [/var/lib/docker/volumes/shop_db/_data]
      steps: [volume shop_db]
      wanted: 0
      databases: [emptied, postgres, shop]
      state: suggestion
      text: in no backup
      backed_up: 'no'
