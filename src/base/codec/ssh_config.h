/* Parses the lines of an ssh_config(5), and the output of `ssh -G`. */
#ifndef OPSDECK_BASE_CODEC_SSH_CONFIG_H
#define OPSDECK_BASE_CODEC_SSH_CONFIG_H

#include "base/strs.h"

/* Append an ssh_config line's arguments to `words`. Return the lower-case keyword; caller frees. */
char *ssh_config_split(struct strs *words, const char *line);
/* Return the value of a key in the output of `ssh -G`, or NULL. Caller frees. */
char *ssh_config_value(const char *answer, const char *key);

#endif
