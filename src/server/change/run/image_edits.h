/* The edit that a compose step makes when it updates images, repeated for a file's reference. */
#ifndef OPSDECK_SERVER_CHANGE_RUN_IMAGE_EDITS_H
#define OPSDECK_SERVER_CHANGE_RUN_IMAGE_EDITS_H

/* Return `text` with the new names of the images. `from` and `to` are the step's params of these
 * names. This must agree with replace_images in src/host/images/common.pl. Caller frees. */
char *image_edits_apply(const char *text, const char *from, const char *to);

#endif
