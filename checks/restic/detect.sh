#!/bin/sh
# Finds the repositories of the jobs that run restic.
find_repositories restic --no-cache --no-lock cat config
