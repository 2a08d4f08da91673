/* Undoes `opsdeck setup`, but keeps the ops repo and the store. retire.sh does the work. */
#ifndef OPSDECK_CLI_SETUP_RETIRE_H
#define OPSDECK_CLI_SETUP_RETIRE_H

#include "base/err.h"

/*
 * Say what will be removed and what stays, ask, and retire the bastion. Fails with ERR_REFUSED
 * unless root runs it and agrees; `assume_yes` is not enough while hosts are enrolled. Fails with
 * ERR_MISSING if this is no bastion, and with ERR_CONFLICT while a change is unfinished. After any
 * other failure, the next run continues.
 */
int setup_retire(bool assume_yes, struct err *e) WARN_UNUSED;

#endif
