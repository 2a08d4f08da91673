/*
 * The user's config.yml, keys.yml and theme. They are read at the start and whenever one of them
 * changes, and are never written.
 */
#ifndef OPSDECK_UI_SETTINGS_H
#define OPSDECK_UI_SETTINGS_H

struct app;
struct settings;
struct strs;

/* Set the app's theme and keys, and reload both when the files change. A file with an error changes
 * nothing, and the app shows the error. A test script gets the default keys and no reloads. Free
 * the result before the app. */
struct settings *settings_new(struct app *a);
/* Choose the default theme again, for the background that the terminal has now. */
void settings_follow_terminal(struct settings *s);
void settings_free(struct settings *s);

/* Append a line for each file with an error, and for each conflict between keys. */
void settings_check(struct strs *problems);

#endif
