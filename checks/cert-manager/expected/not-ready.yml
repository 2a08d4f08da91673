state: crit
summary: "shop/www: not ready: DoesNotExist: Issuing certificate as Secret does not exist; shop/old: expired on 2026-11-21; cluster issuer letsencrypt: cannot issue: ErrRegisterACMEAccount: Failed to register ACME account: 400 urn:ietf:params:acme:error:invalidContact; shop/new: not processed yet: is cert-manager running?; and 1 more"
items:
  - name: shop/www
    state: crit
    text: "not ready: DoesNotExist: Issuing certificate as Secret does not exist"
  - name: shop/old
    state: crit
    text: expired on 2026-11-21
  - name: shop/new
    state: warn
    text: "not processed yet: is cert-manager running?"
  - name: cluster issuer letsencrypt
    state: crit
    text: "cannot issue: ErrRegisterACMEAccount: Failed to register ACME account: 400 urn:ietf:params:acme:error:invalidContact"
  - name: issuer shop/own
    state: warn
    text: "not processed yet: is cert-manager running?"
metrics:
  certificates: 3.0
  left: -61200.0
valid_until: "2026-11-22T03:00:01Z"
