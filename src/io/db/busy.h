/* Finds out which process has locked a database file. */
#ifndef OPSDECK_IO_DB_BUSY_H
#define OPSDECK_IO_DB_BUSY_H

#include <stddef.h>

/* Describe who locks the database: "process 1234 (sqlite3)", or "another process" if unknown. */
void db_busy_holder(char *out, size_t size, const char *db_path);

#endif
