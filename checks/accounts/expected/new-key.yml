state: drift
summary: "2 not in the reference: +max has a password; +root key ecdsa-sha2-nistp256 ...nqrSHYPixPg2hogs someone@laptop"
