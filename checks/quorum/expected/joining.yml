state: crit
summary: "NO QUORUM: 2 of 3 votes, 2 needed: this node has not finished joining; the quorum device gives no vote to node1 (no vote cast), node2 (no vote cast); the quorum device has no vote"
