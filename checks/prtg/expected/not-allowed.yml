state: unknown
summary: "access denied (HTTP 401): check the credentials in the curl config file (param prtg_curl_config) (this check is untested)"
