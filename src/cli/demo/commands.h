/*
 * The transport to the demo's hosts. Scripts are never run as given. The transport recognizes the
 * commands for the files and services that fleet.yml manages, and rebuilds those commands for the
 * host's directory. Every other script is refused.
 */
#ifndef OPSDECK_CLI_DEMO_COMMANDS_H
#define OPSDECK_CLI_DEMO_COMMANDS_H

struct loop;
struct transport;
struct world;

/* Create the demo's transport. Both arguments must outlive it. */
struct transport *commands_transport_new(struct loop *loop, struct world *w);

#endif
