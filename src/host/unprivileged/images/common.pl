# The part of opsdeck-images that never has root's rights. The installed file consists of the files in
# this directory, and begins with this one. Only a child of without_rights loads it, and it can call the
# functions of that program.
use strict;
use warnings;

our ($BYTES_MAX, $DIGEST, $NO_CURL, $RATE_LIMITED, $SCRATCH_LABEL, $SEPARATOR, $TAG, $docker_settings, $now);
