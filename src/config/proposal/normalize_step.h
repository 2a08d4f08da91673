/* Fills in what a proposer may leave out of a step, so that policies and boundaries see one form.
 */
#ifndef OPSDECK_CONFIG_PROPOSAL_NORMALIZE_STEP_H
#define OPSDECK_CONFIG_PROPOSAL_NORMALIZE_STEP_H

struct step;

/* End the last line of `file set`, and list the named secrets of the content in a param. */
void step_normalize_file(struct step *s);
/* Add ".service" to a name without a type, as systemctl does. The object may be NULL. */
void step_normalize_unit(struct step *s);
/* Turn each %20 of a path into a blank, in place. NULL is allowed. */
void step_decode_blanks(char *path);
/*
 * Return the value of the step's `key` as the runner gets it. In a backup step and in `media`, %XX
 * stands for each byte of a path or URL that a step's words cannot have. Takes `word`, which may be
 * NULL.
 */
char *step_encode_word(const struct step *s, const char *key, char *word);

#endif
