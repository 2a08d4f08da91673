state: crit
summary: "no news of other sites: the publisher on this bastion is not running"
