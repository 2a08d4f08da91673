state: ok
summary: '1 update available, 1 from a source that does not mark security updates: openssh-server'
