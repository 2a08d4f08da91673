/* Finds out which process has locked a database file. */
#ifndef OPSDECK_IO_DB_BUSY_H
#define OPSDECK_IO_DB_BUSY_H

#include <stddef.h>

/* Write "process 1234 (sqlite3)", or "another process" if it cannot be found, into out. */
void db_busy_holder(char *out, size_t size, const char *db_path);

#endif
