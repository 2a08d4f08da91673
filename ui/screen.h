/* Draws the whole screen: the header, the current page and the footer. */
#ifndef OPSDECK_UI_SCREEN_H
#define OPSDECK_UI_SCREEN_H

#include "ui/app/app.h"

/* Draw the header, the top page and the footer. Only changed cells go to the terminal. */
void screen_draw(struct app *a);

#endif
