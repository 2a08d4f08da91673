about: a tag that Ansible writes is only reported, but new digests need no edit
origin: written
now: 2026-11-22T01:00:00Z
params:
  opsdeck_wording: {tag-file-generated: 'Ansible or another tool writes {file}: change the tag there'}
samples:
  images:
    exit: 0
    stdout: |
      {"answer":{"asked":"1795305600","candidates":[{"class":"minor","digest":"sha256:6dc6cb6cdf40c9881270b47a4d034a0a8c4b1b88b87d40921f353a059ec11218","seen":"1794877200","tag":"1.28","verb":"update","version":"1.28"},{"class":"digest","digest":"sha256:bc7195b156f310e4833333e6fe4d1e5282c624b4b219fd9f22a65feb3758048f","seen":"1794877200","tag":"1.27","verb":"patch","version":"1.27"}],"version":"1.27"},"directory":"/srv/web","fixed":"fact tag-file-generated file=\"compose.yaml\"","image":"nginx:1.27","name":"web","registry":"docker.io","repository":"nginx","tag":"1.27"}
      {"answer":{"asked":"1795305600","candidates":[{"class":"major","digest":"sha256:154d4546879d2a7f292318e44fa5ef8e4f897535ca205c820a148231d6eddac7","seen":"1794877200","tag":"latest","verb":"update"}]},"directory":"/srv/web","fixed":"fact tag-file-generated file=\"compose.yaml\"","image":"ghcr.io/example/site:latest","name":"web","registry":"ghcr.io","repository":"ghcr.io/example/site","tag":"latest"}
