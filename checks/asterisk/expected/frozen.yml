state: crit
summary: "Asterisk does not answer: restart it; channels, registrations, contacts, sip: ran into its time limit"
