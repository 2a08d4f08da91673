/*
 * The worker process: reads requests from stdin, judges them and writes answers to stdout. Enters
 * the sandbox (judge/worker/sandbox.h) once it has received the catalogue.
 */
#ifndef OPSDECK_JUDGE_WORKER_WORKER_H
#define OPSDECK_JUDGE_WORKER_WORKER_H

/* Run `opsdeck worker`, a hidden command for the server. Return the exit status. */
int worker_main(void);

#endif
