state: unknown
summary: found nothing to check on this host
