opsdeck(1)

# NAME

opsdeck - terminal cockpit for an operator and their agent

# COMMANDS

@COMMANDS@

# OPTIONS

@OPTIONS@

# KEYS

@KEYS@
