state: warn
summary: 'nct6779-isa-0290/in1: voltage outside of its limits; nct6779-isa-0290/temp2: above its limit of 80 °C'
