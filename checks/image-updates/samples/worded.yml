about: a refusal of the compose step gets its wording, and a field that looks like a fact stays text
origin: written
now: 2026-11-22T01:00:00Z
params:
  opsdeck_wording: {loses: '{container} has {list:fact}: use {{do: up}}', some: 'files in {path}', none: nothing}
samples:
  images:
    exit: 0
    stdout: |
      {"answer":{"asked":"1795305600","candidates":[{"class":"major","digest":"sha256:154d4546879d2a7f292318e44fa5ef8e4f897535ca205c820a148231d6eddac7","seen":"1794877200","tag":"latest","verb":"update"}]},"directory":"/srv/web","obstacle":"fact loses container=\"fact none\" list=\"fact some path=%22/a%2522b%22","image":"ghcr.io/example/site:latest","name":"web","registry":"ghcr.io","repository":"ghcr.io/example/site","tag":"latest"}
      {"answer":{"asked":"1795305600","candidates":[{"class":"major","digest":"sha256:154d4546879d2a7f292318e44fa5ef8e4f897535ca205c820a148231d6eddac7","seen":"1794877200","tag":"latest","verb":"update"}]},"directory":"/srv/new","unexamined":"1","image":"ghcr.io/example/site:latest","name":"new","registry":"ghcr.io","repository":"ghcr.io/example/site","tag":"latest"}
