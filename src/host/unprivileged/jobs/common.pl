# The part of opsdeck-jobs that never has root's rights. The installed file consists of the files in
# this directory, and begins with this one. Only a child of without_rights loads it, and it can call the
# functions of that program.
use strict;
use warnings;

our ($DAY, $HISTORY_DAYS, $HOUR, $booted, $has_anacron, $now, @GAP_FIELDS, @RUN_FIELDS);
