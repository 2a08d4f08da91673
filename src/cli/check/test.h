/*
 * `opsdeck check test`: judges the recorded samples of checks and compares the findings with those
 * expected. Needs no host, store or server.
 */
#ifndef OPSDECK_CLI_CHECK_TEST_H
#define OPSDECK_CLI_CHECK_TEST_H

#include <stdio.h>

struct strs;

/* Tests the named checks, or all in dir when `names` is NULL or empty. Prints each difference and
 * one line a check. Returns the exit status: 0 for none, 1 for differences, 2 when something cannot
 * be read. */
int check_test_main(const struct strs *names, const char *dir, FILE *out);

#endif
