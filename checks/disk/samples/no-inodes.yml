about: enough space, but hardly any inodes left
origin: made
now: '2026-11-22T02:54:22Z'
samples:
  df:
    exit: 0
    stdout: |
      Filesystem              Type     1024-blocks     Used Available Capacity Mounted on
      devtmpfs                devtmpfs    12334460        0  12334460       0% /dev
      tmpfs                   tmpfs       24684084        0  24684084       0% /dev/shm
      /dev/vda                ext4       264212084 18636524  81700664      19% /
      tmpfs                   tmpfs       12342040        0  12342040       0% /sys/fs/cgroup
      lab-bastion             overlay    264212084 18636524  81700664      19% /var/tmp/opsdeck-lab/hosts/bastion/root
      lab-node1               overlay    264212084 18636524  81700664      19% /var/tmp/opsdeck-lab/hosts/node1/root
      lab-node2               overlay    264212084 18636524  81700664      19% /var/tmp/opsdeck-lab/hosts/node2/root
      lab-store1              overlay    264212084 18636524  81700664      19% /var/tmp/opsdeck-lab/hosts/store1/root
      lab-web1                overlay    264212084 18636524  81700664      19% /var/tmp/opsdeck-lab/hosts/web1/root
      lab-node1               overlay    264212084 18636524  81700664      19% /var/tmp/opsdeck-lab2/hosts/node1/root
      lab-node2               overlay    264212084 18636524  81700664      19% /var/tmp/opsdeck-lab2/hosts/node2/root
      lab-store1              overlay    264212084 18636524  81700664      19% /var/tmp/opsdeck-lab2/hosts/store1/root
      lab-web1                overlay    264212084 18636524  81700664      19% /var/tmp/opsdeck-lab2/hosts/web1/root
      /dev/loop0              ext4           36059       14     33178       1% /mnt/full
  inodes:
    exit: 0
    stdout: |
      Filesystem              Type       Inodes  IUsed    IFree IUse% Mounted on
      devtmpfs                devtmpfs  3083615    114  3083501    1% /dev
      tmpfs                   tmpfs     3085510      1  3085509    1% /dev/shm
      /dev/vda                ext4     16777216 485119 16292097    3% /
      tmpfs                   tmpfs     3085510     11  3085499    1% /sys/fs/cgroup
      lab-bastion             overlay  16777216 485119 16292097    3% /var/tmp/opsdeck-lab/hosts/bastion/root
      lab-node1               overlay  16777216 485119 16292097    3% /var/tmp/opsdeck-lab/hosts/node1/root
      lab-node2               overlay  16777216 485119 16292097    3% /var/tmp/opsdeck-lab/hosts/node2/root
      lab-store1              overlay  16777216 485119 16292097    3% /var/tmp/opsdeck-lab/hosts/store1/root
      lab-web1                overlay  16777216 485119 16292097    3% /var/tmp/opsdeck-lab/hosts/web1/root
      lab-node1               overlay  16777216 485119 16292097    3% /var/tmp/opsdeck-lab2/hosts/node1/root
      lab-node2               overlay  16777216 485119 16292097    3% /var/tmp/opsdeck-lab2/hosts/node2/root
      lab-store1              overlay  16777216 485119 16292097    3% /var/tmp/opsdeck-lab2/hosts/store1/root
      lab-web1                overlay  16777216 485119 16292097    3% /var/tmp/opsdeck-lab2/hosts/web1/root
      /dev/loop0              ext4           80     71        9   89% /mnt/full
