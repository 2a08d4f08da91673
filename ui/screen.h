/* Draws the whole screen: the header, the page on top, and the footer with its keys. */
#ifndef OPSDECK_UI_SCREEN_H
#define OPSDECK_UI_SCREEN_H

#include "ui/app/app.h"

/* Only the cells that have changed go to the terminal. */
void screen_draw(struct app *a);

#endif
