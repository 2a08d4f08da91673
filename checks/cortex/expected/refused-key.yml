state: unknown
summary: "Cortex refuses the API key in the curl config file, or cannot look it up in Elasticsearch"
