state: ok
summary: no program was found whose check is off
