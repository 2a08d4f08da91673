state: drift
summary: '2 not in the reference: +tcp any ephemeral java,nc; +tcp any ephemeral java,x'
