# How many seconds before its end to report a certificate {starts, ends}. The param $name gives the days.
# Its default is limited to $share of the certificate's life, since a short-lived one is renewed late.
def certificate_limit($all; $name; $share): if is_set($all; $name) then $all[$name] * 86400
  else [$all[$name] * 86400, (if .starts != null and .ends != null then (.ends - .starts) * $share else empty end)] | min end;
