state: unknown
summary: the host printed no list of its data
