state: unknown
summary: "cannot read its events: enable json_output and file_output, and check the param falco_log; if there has been no event yet, create the empty file"
