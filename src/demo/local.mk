libcore_a_SOURCES += \
	src/demo/clock.c src/demo/clock.h \
	src/demo/commands.c src/demo/commands.h \
	src/demo/demo.c src/demo/demo.h \
	src/demo/folder.c src/demo/folder.h \
	src/demo/people.c src/demo/people.h \
	src/demo/story.c src/demo/story.h \
	src/demo/world.c src/demo/world.h

# The pictures of README.md.
picture: tests/screens/with_pictures
	for theme in dark light; do \
		printf '%s\n' 'wait-for operator mira' \
			"save-screen $(srcdir)/data/cockpit-$$theme.svg" \
			'resize 100x27' pane-6 top down open 'wait-for you have read' \
			"save-screen $(srcdir)/data/review-$$theme.svg" \
			back pane-1 'type z>df' 'wait-for full in' \
			"save-screen $(srcdir)/data/graph-$$theme.svg" >picture.script && \
		OPSDECK_DATADIR=$(abs_top_srcdir) tests/screens/with_pictures demo --theme $$theme \
			--size 120x34 --script picture.script || exit 1; done
CLEANFILES += picture.script
EXTRA_DIST += data/cockpit-dark.svg data/cockpit-light.svg data/review-dark.svg data/review-light.svg \
	data/graph-dark.svg data/graph-light.svg
.PHONY: picture
