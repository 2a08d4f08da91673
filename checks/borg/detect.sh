#!/bin/sh
# Has the enrolment ask for the repositories of borg.
suggest_repositories borg
