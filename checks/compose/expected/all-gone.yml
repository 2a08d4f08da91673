state: warn
summary: 'all projects are gone: shop'
