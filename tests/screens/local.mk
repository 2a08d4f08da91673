# Scripts drive the cockpit over an invented store; its screens are compared with golden files.
check_PROGRAMS += tests/screens/fill_store tests/screens/play_server tests/screens/pty \
	tests/screens/screen tests/screens/answer
tests_screens_answer_SOURCES = tests/screens/answer.c
tests_screens_answer_LDADD = libcore.a $(CORE_LIBS) -lutil
tests_screens_fill_store_SOURCES = tests/screens/fill_store.c
tests_screens_fill_store_LDADD = libcore.a $(CORE_LIBS)
tests_screens_play_server_SOURCES = tests/screens/play_server.c
tests_screens_play_server_LDADD = libcore.a $(CORE_LIBS)
tests_screens_pty_SOURCES = tests/screens/pty.c tests/screens/pty_run.c tests/screens/pty_run.h
tests_screens_pty_LDADD = libcore.a $(CORE_LIBS) -lutil
picture_sources = tests/screens/picture.c tests/screens/picture.h tests/screens/save_picture.c
picture_ldflags = $(AM_LDFLAGS) -Wl,--wrap=app_save_screen
tests_screens_screen_SOURCES = tests/screens/screen.c $(picture_sources)
tests_screens_screen_LDFLAGS = $(picture_ldflags)
tests_screens_screen_LDADD = libui.a libcore.a $(CORE_LIBS) $(NCURSESW_LIBS)
check_PROGRAMS += tests/screens/storm
tests_screens_storm_SOURCES = tests/screens/storm.c tests/screens/pty_run.c
tests_screens_storm_LDADD = libcore.a $(CORE_LIBS) -lutil

# The whole program, with a clock that a test can move.
check_PROGRAMS += tests/tools/moved_clock
tests_tools_moved_clock_SOURCES = src/main.c tests/tools/moved_clock.c tests/tools/faulty_disk.c
tests_tools_moved_clock_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=clock_system
tests_tools_moved_clock_LDADD = $(opsdeck_LDADD)

# The whole program, able to save a screen as SVG (make picture).
check_PROGRAMS += tests/screens/with_pictures
tests_screens_with_pictures_SOURCES = src/main.c $(picture_sources)
tests_screens_with_pictures_LDFLAGS = $(picture_ldflags)
tests_screens_with_pictures_LDADD = $(opsdeck_LDADD)

update-goldens: tests/screens/fill_store tests/screens/play_server tests/screens/screen
	OPSDECK_SRCDIR=$(abs_top_srcdir) $(srcdir)/tests/screens/screens.sh --update
.PHONY: update-goldens
