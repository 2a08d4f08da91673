/*
 * The transport to the demo's hosts. It never runs the script that it is given. It recognizes the
 * commands for the files and services that fleet.yml manages, and builds them again for the host's
 * directory. Every other script is refused.
 */
#ifndef OPSDECK_CLI_DEMO_COMMANDS_H
#define OPSDECK_CLI_DEMO_COMMANDS_H

struct loop;
struct transport;
struct world;

/* Both arguments must outlive the transport. */
struct transport *commands_transport_new(struct loop *loop, struct world *w);

#endif
