#!/bin/sh
# Has the enrolment ask for the repositories of restic.
suggest_repositories restic
