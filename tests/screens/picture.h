/*
 * The screen as an SVG picture, for the README and for looking at themes.
 */
#ifndef OPSDECK_TESTS_SCREENS_PICTURE_H
#define OPSDECK_TESTS_SCREENS_PICTURE_H

struct buf;
struct canvas;
struct theme;

/* Append an SVG document that shows the canvas as a terminal with this theme would. Where the theme
 * leaves a colour to the terminal, the picture has a dark or a light one that suits the others. */
void picture_svg(const struct canvas *c, const struct theme *theme, struct buf *out);

#endif
