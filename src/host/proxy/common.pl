#!/usr/bin/perl
# opsdeck-proxy PID prints the sites of the nginx, Caddy or Traefik in the container of this process. Start it in the
# container's network, where Caddy tells its configuration.
#
# Root only enters the container, so that no link there leads to a file of the host. A child without rights reads and parses;
# see unprivileged/proxy.pl. The installed program consists of this file, without_rights.pl and main.pl.
use strict;
use warnings;
use POSIX ();
# The child needs these.
use Exporter::Heavy ();
use File::Glob      ();
use Socket          ();

# The child loads this from the working directory, which it then leaves.
my $UNPRIVILEGED = './unprivileged-proxy.pl';
