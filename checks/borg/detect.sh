#!/bin/sh
# Finds the repositories of the jobs that run borg.
find_repositories borg --bypass-lock list --last 1
