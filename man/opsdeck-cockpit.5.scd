opsdeck-cockpit(5)

# NAME

opsdeck-cockpit - your own keys, commands and colours

# DESCRIPTION

The cockpit reads _config.yml_, _keys.yml_ and _themes/NAME.yml_ in
_$XDG_CONFIG_HOME/opsdeck_ (default: _~/.config/opsdeck_). It reads them again when
they change, and never writes them. If a file has an error, the cockpit shows the
line and keeps the previous keys or theme. *opsdeck repo validate* reports these
errors too.

# KEYS.YML

```
# keys.yml
mouse: true
sweep: [S, ctrl-r]
aliases: {web: "fleet /-t web"}
commands:
  top:
    key: ctrl-o
    run: [sh, -c, 'ssh -t "$OPSDECK_HOST" top']
    pause: false
```

_ACTION_
	A key or a list of keys for this action. An empty list removes its keys. The
	section KEYS of *opsdeck*(1) has the names of the actions.

*mouse*
	If true, a click selects a row, and another click opens it.

*aliases*
	A map from a word to the line that it stands for at the : prompt.

*commands*
	A map of your own commands. *key* runs the program and arguments in *run*, on your
	terminal and under your account. Then opsdeck waits for Enter, unless *pause* is
	false and the command succeeded.

A command gets OPSDECK_HOSTS (selected or marked, separated by blanks),
OPSDECK_CHECK and OPSDECK_PROPOSAL in its environment. For a single host, it also
gets OPSDECK_HOST, OPSDECK_ADDRESS, OPSDECK_FINDING and OPSDECK_FINDING_STATE.
OPSDECK_FINDING contains text from the host: always quote it.

# CONFIG.YML

```
# config.yml
theme: light
sites: {vps: max@vps.example}
```

*sites*
	For *opsdeck --sites*: a map from the name of a site to the destination by which your
	ssh reaches its bastion. The bastion that you are on needs none.

*theme*
	dark, light, contrast, colour-blind, terminal, or a theme of your own. By
	default, the cockpit asks the terminal for the colour of its background, and
	takes dark or light. Without an answer, it uses the theme terminal.

All of these keep the terminal's background. The theme terminal uses only the
terminal's own palette. In the others, text has a contrast of at least 4.5:1 and
frames of 3:1, with 256 colours or more, on backgrounds from black to #1e1e1e
(light: from white to #f5f5f5).

# THEMES

To make a theme, copy one from _themes/_ in the data directory that *opsdeck server
info* shows. It has a *name*, and a map *roles* that gives each part of the screen
these keys:

*fg*, *bg*
	The colours, as "#rrggbb" or default.

*fg16*, *bg16*
	The colours on a terminal that has only 16, such as bright-red.

*attrs*
	A list of attributes, such as bold.

# SEE ALSO

*opsdeck*(1)
