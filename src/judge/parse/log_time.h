/*
 * Parses the time at the beginning of a log line.
 */
#ifndef OPSDECK_JUDGE_PARSE_LOG_TIME_H
#define OPSDECK_JUDGE_PARSE_LOG_TIME_H

#include <stdbool.h>
#include <stdint.h>

#include "judge/parse/line.h"

/* Take a time off the beginning of the line. Accepted are ISO 8601 with 'T' or a blank, with or
 * without fraction and offset; "Nov 22 00:35:12"; "Sat 2026-11-22 00:35:12 UTC"; and seconds since
 * the epoch with a fraction. Without an offset the time is UTC. Without a year it is the latest one
 * that does not put the line after now_s (with a day's tolerance). Return false, and leave the line
 * as it is, if there is no time. */
bool log_time_take(struct line *l, int64_t now_s, double *at);

#endif
